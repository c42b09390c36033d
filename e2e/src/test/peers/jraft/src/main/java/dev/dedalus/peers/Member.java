package dev.dedalus.peers;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.RaftGroupService;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.rpc.RaftRpcServerFactory;
import com.alipay.sofa.jraft.rpc.RpcServer;
import com.alipay.sofa.jraft.rpc.impl.BoltRpcServer;
import com.alipay.sofa.jraft.util.RpcFactoryHelper;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** A member of the store that the README of the parent directory describes. */
final class Member {
  private static final String LOOPBACK = "127.0.0.1";

  private Member() {}

  static void main(String[] arguments) throws IOException, InterruptedException {
    List<PeerId> members =
        Stream.of(arguments)
            .skip(3)
            .map(port -> new PeerId(LOOPBACK, Integer.parseInt(port)))
            .toList();
    PeerId self = members.get(Integer.parseInt(arguments[0]));
    Machine machine = new Machine();
    NodeOptions options = options(Files.createDirectories(Path.of(arguments[1])));
    options.setInitialConf(new Configuration(members));
    options.setFsm(machine);
    Node node = new RaftGroupService("store", self, options, loopbackServer(self)).start();
    new ServerBootstrap()
        .group(new NioEventLoopGroup(1))
        .channel(NioServerSocketChannel.class)
        .childHandler(
            new ChannelInitializer<>() {
              @Override
              protected void initChannel(Channel channel) {
                channel.pipeline().addLast(new Front(node, machine, channel));
              }
            })
        .bind(LOOPBACK, Integer.parseInt(arguments[2]))
        .sync();
  }

  private static NodeOptions options(Path data) {
    NodeOptions options = new NodeOptions();
    options.setElectionTimeoutMs(3_000);
    options.setSnapshotIntervalSecs(10);
    options.setRaftMetaUri(data.resolve("terms").toString());
    options.setLogUri(data.resolve("log").toString());
    options.setSnapshotUri(data.resolve("snapshots").toString());
    options.getRaftOptions().setOpenStatistics(false);
    options.getRaftOptions().setSyncMeta(true);
    options.getRaftOptions().setSync(true);
    return options;
  }

  /** The default server accepts connections from other hosts too. */
  private static RpcServer loopbackServer(PeerId self) {
    RpcFactoryHelper.rpcFactory().ensurePipeline();
    RpcServer server =
        new BoltRpcServer(new com.alipay.remoting.rpc.RpcServer(LOOPBACK, self.getPort(), true));
    RaftRpcServerFactory.addRaftRequestProcessors(server);
    return server;
  }
}
