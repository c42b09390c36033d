// Command dragonboat is a member of the store that ../README.md describes. It exits at the first failure.
package main

import (
	"fmt"
	"log"
	"net"
	"os"
	"strconv"

	"github.com/lni/dragonboat/v4"
	"github.com/lni/dragonboat/v4/config"
	"github.com/lni/dragonboat/v4/logger"
	"github.com/lni/dragonboat/v4/raftio"
)

const (
	group    = 1
	loopback = "127.0.0.1:"
)

func must[T any](result T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return result
}

type announcer struct{}

func (announcer) LeaderUpdated(info raftio.LeaderInfo) {
	if info.LeaderID == info.ReplicaID {
		fmt.Println("leader")
	}
}

func main() {
	for _, name := range []string{"config", "dragonboat", "logdb", "raft", "rsm", "transport"} {
		logger.GetLogger(name).SetLevel(logger.ERROR)
	}
	replica := must(strconv.ParseUint(os.Args[1], 10, 64)) + 1
	members := map[uint64]string{}
	for i, port := range os.Args[4:] {
		members[uint64(i+1)] = loopback + port
	}
	// One group is fastest with one worker of each kind and one log database.
	database := config.GetSmallMemLogDBConfig()
	database.Shards = 1
	workers := config.EngineConfig{ExecShards: 1, CommitShards: 1, ApplyShards: 1, SnapshotShards: 1, CloseShards: 1}
	host := must(dragonboat.NewNodeHost(config.NodeHostConfig{
		NodeHostDir:       os.Args[2],
		RaftAddress:       members[replica],
		RTTMillisecond:    100,
		RaftEventListener: announcer{},
		Expert:            config.ExpertConfig{LogDB: database, Engine: workers},
	}))
	listener := must(net.Listen("tcp", loopback+os.Args[3]))
	if err := host.StartReplica(members, false, newMachine, config.Config{
		ShardID:            group,
		ReplicaID:          replica,
		HeartbeatRTT:       1,
		ElectionRTT:        30,
		PreVote:            true,
		CheckQuorum:        true,
		SnapshotEntries:    100_000,
		CompactionOverhead: 10_000,
	}); err != nil {
		log.Fatal(err)
	}
	for {
		go serve(host, must(listener.Accept()))
	}
}
