package dev.dedalus.inputs;

import dev.dedalus.crds.AccessRule;
import dev.dedalus.crds.ProtocolSpec;
import dev.dedalus.crds.RequestShare;
import dev.dedalus.crds.manifest.Manifest;
import dev.dedalus.crds.manifest.ManifestCode;
import dev.dedalus.crds.manifest.ManifestProblem;
import dev.dedalus.plan.ClientCalls;
import dev.dedalus.plan.ClientTransport;
import dev.dedalus.plan.Workload;
import dev.dedalus.plan.WorkloadData;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.Request;
import dev.dedalus.semantics.contract.ServiceContract;
import dev.dedalus.syntax.Suggestion;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/** The names that a manifest has of things in its program, and its workload. */
public final class ManifestWorkload {
  private ManifestWorkload() {}

  /** Requests and components that the program does not have, and requests listed twice. */
  static List<ManifestProblem> check(Manifest manifest, CheckedProgram program) {
    List<ManifestProblem> problems = new ArrayList<>();
    List<String> requests = program.requests().stream().map(Request::relation).toList();
    List<String> seen = new ArrayList<>();
    ProtocolSpec spec = manifest.protocol().spec();
    List<RequestShare> shares = spec.workload().requests();
    for (int i = 0; i < shares.size(); i++) {
      String name = shares.get(i).name();
      String path = "spec.workload.requests[" + i + "].name";
      if (!requests.contains(name)) {
        String help = Suggestion.listing(name, requests);
        String message = "the program has no request \"" + name + "\"";
        problems.add(manifest.problem(ManifestCode.UNKNOWN_NAME, path, message, help));
      } else if (seen.contains(name)) {
        String message = "the request \"" + name + "\" is listed twice";
        problems.add(
            manifest.problem(
                ManifestCode.NOT_ALLOWED, path, message, "list it once, with the sum of shares"));
      }
      seen.add(name);
      if (isKeyed(shares.get(i)) && calls(spec).transport() == ClientTransport.BINARY) {
        problems.add(
            manifest.problem(
                ManifestCode.NOT_ALLOWED,
                "spec.workload.requests[" + i + "].keyed",
                "the binary protocol has no idempotency keys",
                "set spec.workload.transport to Http or Batches"));
      }
    }
    if (spec.workload().clients() != null && calls(spec).transport() == ClientTransport.HTTP) {
      problems.add(
          manifest.problem(
              ManifestCode.NOT_ALLOWED,
              "spec.workload.clients",
              "single HTTP calls have no sessions of their own",
              "remove spec.workload.clients"));
    }
    problems.addAll(ManifestData.check(manifest, program));
    problems.addAll(ManifestSecurity.check(manifest, ServiceContract.permissions(program)));
    List<String> components = program.components().stream().map(Component::name).toList();
    for (String name : manifest.protocol().spec().components().keySet()) {
      if (!components.contains(name)) {
        problems.add(
            manifest.problem(
                ManifestCode.UNKNOWN_NAME,
                "spec.components." + name,
                "the program has no component \"" + name + "\"",
                Suggestion.listing(name, components)));
      }
    }
    return problems;
  }

  /** What clients send; equal shares of all requests where the manifest says nothing. */
  static Workload of(Manifest manifest, CheckedProgram program) {
    List<RequestShare> shares = manifest.protocol().spec().workload().requests();
    Workload workload =
        new Workload(
            shares.isEmpty()
                ? Workload.equalShares(program).requests()
                : shares.stream()
                    .map(one ->
                        new Workload.RequestLoad(
                            one.name(), one.share(), one.payloadBytes(), isKeyed(one)))
                    .toList(),
            stated(manifest.protocol().spec().workload().clients()),
            stated(manifest.protocol().spec().workload().concurrency()),
            calls(manifest.protocol().spec()),
            WorkloadData.NONE);
    return ManifestData.addTo(workload, manifest.protocol().spec().workload(), program);
  }

  private static OptionalInt stated(@Nullable Integer count) {
    return count == null ? OptionalInt.empty() : OptionalInt.of(count);
  }

  private static boolean isKeyed(RequestShare share) {
    return Boolean.TRUE.equals(share.keyed());
  }

  /** Whether nothing in a spec says how clients send requests. */
  public static boolean hasDefaultTransport(ProtocolSpec spec) {
    return spec.workload().transport() == null
        && spec.workload().clients() == null
        && spec.workload().requests().stream().noneMatch(ManifestWorkload::isKeyed);
  }

  /** Returns how clients reach the routers. Only a transport over HTTP makes the access count. */
  public static ClientCalls calls(ProtocolSpec spec) {
    return switch (spec.workload().transport()) {
      case null ->
          spec.workload().clients() == null
              ? calls(spec, ClientTransport.HTTP)
              : ClientCalls.BINARY;
      case Binary -> ClientCalls.BINARY;
      case Batches -> calls(spec, ClientTransport.BATCHES);
      case Http -> calls(spec, ClientTransport.HTTP);
    };
  }

  /** Returns what the access of a spec demands of clients with a transport. */
  public static ClientCalls calls(ProtocolSpec spec, ClientTransport transport) {
    List<AccessRule> rules = spec.access().rules();
    return new ClientCalls(
        transport,
        !spec.admitsPlaintext(),
        rules != null && rules.stream().anyMatch(rule -> !rule.serviceAccounts().isEmpty()));
  }
}
