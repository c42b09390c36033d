package dev.dedalus.cli.local;

import dev.dedalus.admin.transfer.PortReservation;
import dev.dedalus.admin.transfer.QueryPort;
import dev.dedalus.process.JitCompilers;
import dev.dedalus.process.ListenAddress;
import dev.dedalus.transport.address.AddressFile;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The command line that starts a node or router with this process's JDK. The child ignores the
 * interrupt that a terminal sends to all foreground processes. The parent receives it, and stops
 * the children in order.
 */
final class JavaCommand {
  /** Heap of all processes together, in MiB, so that 27 of them fit into 24 GiB with the rest. */
  private static final int HEAPS_MIB = 12 * 1024;

  private static final int HEAP_MIB_MAX = 2048;
  private static final int STARTING_MIB_MAX = 24;

  /** Peers may start slowly or wait for their state. The parent enforces its own deadline. */
  private static final int ADDRESSES_SECONDS_MAX = 24 * 60 * 60;

  /**
   * A process starts with at most this fraction of its heap. The young generation is a third of the
   * initial heap, and all of it becomes resident. Requests allocate little, so it can be small.
   */
  private static final int STARTING_PART = 4;

  /**
   * The JIT settings of the image (dist/images/node.args); docs/internals/images.md explains them.
   * With the JVM's defaults, a node warms up more slowly and is no faster afterwards.
   */
  private static final List<String> COMPILER =
      List.of(
          "-XX:MaxInlineLevel=9",
          "-XX:FreqInlineSize=150",
          "-XX:InlineSmallCode=1000",
          "-XX:LoopUnrollLimit=20",
          "-XX:CompileCommand=quiet");

  /**
   * Packages that are busy mainly at startup. The JIT compilers wait ten times as long for them.
   */
  private static final List<String> DELAYED_PACKAGES =
      List.of("com/fasterxml", "java/math", "java/util");

  /**
   * Packages that are busy only at startup. With a limit of one node, the optimizing compiler gives
   * up at once and leaves them to the fast compiler.
   */
  private static final List<String> UNOPTIMIZED_PACKAGES =
      List.of(
          "dev/dedalus/engine/plan",
          "dev/dedalus/semantics",
          "dev/dedalus/syntax",
          "java/lang/classfile",
          "java/lang/constant",
          "java/util/stream",
          "jdk/internal/classfile",
          "jdk/internal/constant",
          "org/antlr");

  /**
   * Only Linux has the first option. The second silences a host that has turned the feature off.
   */
  private static final List<String> HUGE_PAGES =
      List.of("-XX:+UseTransparentHugePages", "-Xlog:pagesize=off");

  /** A signal that is ignored when the JVM starts stays ignored. */
  private static final String IGNORE_TERMINAL = "trap '' INT HUP; exec \"$0\" \"$@\"";

  private final int heapMiB;
  private final InetAddress clientAddress;

  private final boolean warmsUp;

  /**
   * Prepares commands for so many processes.
   *
   * @param warmsUp whether the target of a migration warms up before the cutover
   */
  JavaCommand(int processes, InetAddress clientAddress, boolean warmsUp) {
    this.warmsUp = warmsUp;
    this.clientAddress = clientAddress;
    heapMiB = Math.min(HEAP_MIB_MAX, HEAPS_MIB / Math.max(1, processes));
  }

  /**
   * A distribution has a cache of the classes that nodes and routers use. The JVM's warnings about
   * an incompatible cache are disabled, because they would precede the node's announcement.
   */
  private static List<String> classes() {
    String cache = System.getProperty("dedalus.local.classes", "");
    return cache.isEmpty()
        ? List.of("-Xshare:auto")
        : List.of(
            "-XX:AOTCache=" + cache,
            "-Xlog:aot*=off",
            "-Xlog:cds*=off",
            // At a fixed address, the processes share the pages of the cache.
            "-XX:+UnlockDiagnosticVMOptions",
            "-XX:ArchiveRelocationMode=0");
  }

  /** The command for a main class of our class path. */
  List<String> of(String mainClass, List<String> arguments) {
    List<String> command = new ArrayList<>();
    command.addAll(List.of("/bin/sh", "-c", IGNORE_TERMINAL));
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.add("-XX:+UseSerialGC");
    command.add("-XX:TieredStopAtLevel=" + System.getProperty("dedalus.local.tier", "4"));
    command.addAll(COMPILER);
    for (String name : DELAYED_PACKAGES) {
      command.add("-XX:CompileCommand=CompileThresholdScaling," + name + "/*.*,10.0");
    }
    for (String name : UNOPTIMIZED_PACKAGES) {
      command.add("-XX:CompileCommand=MaxNodeLimit," + name + "/*.*,1");
    }
    if (System.getProperty("os.name").equals("Linux")) {
      command.addAll(HUGE_PAGES);
    }
    command.add("-Xss512k");
    command.add("-Xms" + Math.min(STARTING_MIB_MAX, heapMiB / STARTING_PART) + "m");
    command.add("-Xmx" + heapMiB + "m");
    command.add("-XX:-UsePerfData");
    // Returns the JIT compiler's scratch memory. Only glibc can; elsewhere the JVM would log that.
    command.addAll(List.of("-XX:TrimNativeHeapInterval=5000", "-Xlog:trimnative=off"));
    command.addAll(classes());
    command.add("--enable-native-access=ALL-UNNAMED");
    command.add("--sun-misc-unsafe-memory-access=allow");
    command.add("-Dio.netty.allocator.type=pooled");
    command.add("-Dio.netty.allocator.numHeapArenas=1");
    command.add("-Dio.netty.allocator.numDirectArenas=1");
    command.add("-Dio.netty.allocator.maxOrder=6");
    command.add("-Dio.netty.leakDetection.level=disabled");
    command.add("-D" + AddressFile.SECONDS_MAX + "=" + ADDRESSES_SECONDS_MAX);
    command.add("-D" + JitCompilers.WARM_UP_PROPERTY + "=" + warmsUp);
    command.add("-D" + QueryPort.PROPERTY + "=0");
    command.add("-D" + PortReservation.PROPERTY + "=" + PortReservation.IS_SUPPORTED);
    command.add(ListenAddress.INTERNAL.jvmOption(InetAddress.getLoopbackAddress()));
    command.add(ListenAddress.CLIENTS.jvmOption(clientAddress));
    command.add("-cp");
    command.add(System.getProperty("java.class.path"));
    command.add(ChildMain.class.getName());
    command.add(mainClass);
    command.addAll(arguments);
    return command;
  }
}
