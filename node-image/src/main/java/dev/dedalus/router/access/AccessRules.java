package dev.dedalus.router.access;

import dev.dedalus.admin.access.AccessFile;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The rules of an access file, indexed by caller. Immutable. */
final class AccessRules {
  private final Map<String, Set<String>> requestsByCaller = new HashMap<>();

  AccessRules(List<AccessFile.Rule> rules) {
    requestsByCaller.put(Caller.BINDING.name(), Set.of(AccessFile.ALL));
    for (AccessFile.Rule rule : rules) {
      rule.serviceAccounts().forEach(account -> add(Caller.SERVICE_ACCOUNT + account, rule));
      rule.certificateNames().forEach(name -> add(Caller.CERTIFICATE + name, rule));
    }
  }

  private void add(String caller, AccessFile.Rule rule) {
    requestsByCaller.computeIfAbsent(caller, _ -> new HashSet<>()).addAll(rule.requests());
  }

  /** Returns whether any rule names the caller. */
  boolean names(Caller caller) {
    return requestsByCaller.containsKey(caller.name())
        || requestsByCaller.containsKey(caller.group());
  }

  boolean allows(Caller caller, String request) {
    return allows(caller.name(), request) || allows(caller.group(), request);
  }

  private boolean allows(String caller, String request) {
    Set<String> requests = requestsByCaller.get(caller);
    return requests != null && (requests.contains(request) || requests.contains(AccessFile.ALL));
  }
}
