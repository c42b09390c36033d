package dev.dedalus.cli.bench;

import dev.dedalus.cli.local.CpuQuotas;
import dev.dedalus.cli.local.LocalCluster;
import dev.dedalus.cli.local.QuotaTarget;
import dev.dedalus.client.ClientSecurity;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A running protocol.
 *
 * @param routers where clients connect; connections are spread over them in turn
 * @param processes nodes and routers
 * @param machines what the processes have while they are measured; empty: what there is
 * @param security the TLS settings and the credentials of the load
 */
public record BenchTarget(
    List<InetSocketAddress> routers,
    List<Member> processes,
    Optional<Quotas> machines,
    ClientSecurity security) {
  public BenchTarget {
    routers = List.copyOf(routers);
    processes = List.copyOf(processes);
  }

  /** Processes that have what there is. */
  public BenchTarget(List<InetSocketAddress> routers, List<Member> processes) {
    this(routers, processes, Optional.empty(), ClientSecurity.NONE);
  }

  /** The same on small machines, once the processes are warm. */
  public BenchTarget on(CpuQuotas quotas, List<QuotaTarget> tenants) {
    return new BenchTarget(routers, processes, Optional.of(new Quotas(quotas, tenants)), security);
  }

  /** Returns a copy whose load connects with TLS or credentials. */
  public BenchTarget as(ClientSecurity client) {
    return new BenchTarget(routers, processes, machines, client);
  }

  /** Small machines, and who gets one each. */
  public record Quotas(CpuQuotas shares, List<QuotaTarget> tenants) {
    public Quotas {
      tenants = List.copyOf(tenants);
    }
  }

  /**
   * A node or router and where it serves {@code /metrics}.
   *
   * @param isHosted whether others are in its process, too
   */
  public record Member(String name, String component, InetSocketAddress health, boolean isHosted) {
    /** One with a process of its own. */
    public Member(String name, String component, InetSocketAddress health) {
      this(name, component, health, false);
    }
  }

  /**
   * The processes of a local cluster.
   *
   * @param components the part of each node by the node's name; routers are not among them
   */
  public static BenchTarget of(LocalCluster cluster, Map<String, String> components) {
    return new BenchTarget(
        cluster.clientPorts().stream()
            .map(port -> new InetSocketAddress(cluster.clientHost(), port))
            .toList(),
        cluster.processes().values().stream()
            .map(one -> process(one.name(), one.health(), components))
            .toList());
  }

  /**
   * Processes that others drive, and whose health ports are on the loopback interface.
   *
   * @param healthPorts by the processes' names
   */
  public static BenchTarget observed(Map<String, Integer> healthPorts, Placement placement) {
    Map<String, String> components =
        placement.nodes().stream()
            .collect(Collectors.toMap(PhysicalNode::name, PhysicalNode::part));
    return new BenchTarget(
        List.of(),
        healthPorts.entrySet().stream()
            .map(one -> process(one.getKey(), loopback(one.getValue()), components))
            .toList());
  }

  private static Member process(
      String name, InetSocketAddress health, Map<String, String> components) {
    return new Member(name, components.getOrDefault(name, "router"), health);
  }

  private static InetSocketAddress loopback(int port) {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
  }
}
