package io.holdfast.journal.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.journal.files.CacheEviction;
import io.holdfast.wire.ClusterIdentity;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.MetadataProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.GroupManagementRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.ProtoUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The first leader of a new log has reached only one voter with its entries, and the next leader replaces them. */
class FirstEntryTest {
  private static final ClusterIdentity IDENTITY = new ClusterIdentity(new byte[ClusterIdentity.LEAST_SECRET_BYTES]);

  private final RaftGroupId group = RaftGroupId.randomId();
  private final String id = "v" + UUID.randomUUID();
  @TempDir
  private Path directory;
  private RaftServer server;
  private VoterClient leaders;
  private RaftLog log;

  @BeforeEach
  void startFollower() throws IOException {
    VoterTransport transport = new VoterTransport(new InetSocketAddress("127.0.0.1", 0), IDENTITY,
        new VoteGuard(0, System::nanoTime, () -> Long.MAX_VALUE), null, other -> null);
    server = VoterSettings.voter(id, directory, 8 << 20, transport, any -> new BaseStateMachine());
    server.start();
    server.groupManagement(GroupManagementRequest.newAdd(ClientId.randomId(), server.getId(), 1,
        RaftGroup.valueOf(group, Stream.of(id, "leader1", "leader2").map(VoterAddresses::peer).toList()), false));
    leaders = new VoterClient(transport::getInetSocketAddress, IDENTITY.sslContext(), System::nanoTime);
    log = server.getDivision(group).getRaftLog();
  }

  @AfterEach
  void stop() throws IOException {
    leaders.close();
    CacheEviction.stop(server);
    server.close();
  }

  /** Sends the log of a leader from its beginning. The arguments after the commit index are the entries' terms. */
  private AppendResult send(long term, long committed, long... terms) throws IOException {
    AppendEntriesRequestProto.Builder request = AppendEntriesRequestProto.newBuilder().setLeaderTerm(term)
        .setLeaderCommit(committed).setServerRequest(RaftRpcRequestProto.newBuilder()
            .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(group)).setReplyId(server.getId().toByteString())
            .setRequestorId(ByteString.copyFromUtf8("leader" + term)));
    for (int i = 0; i < terms.length; i++) {
      request.addEntries(LogEntryProto.newBuilder().setTerm(terms[i]).setIndex(i)
          .setMetadataEntry(MetadataProto.newBuilder().setCommitIndex(RaftLog.INVALID_LOG_INDEX)));
    }
    return AppendEntriesReplyProto.parseFrom(leaders.ask(VoterConnection.FrameKind.ENTRIES,
        request.build().toByteArray())).getResult();
  }

  @Test
  void aHeartbeatDoesNotCommitAFirstEntryThatItsLeaderLacks() throws IOException {
    send(1, RaftLog.INVALID_LOG_INDEX, 1);
    send(2, 1);
    assertThat(log.getLastCommittedIndex()).isEqualTo(RaftLog.INVALID_LOG_INDEX);

    assertThat(send(2, 1, 2, 2)).isEqualTo(AppendResult.SUCCESS);
    assertThat(log.getTermIndex(0).getTerm()).isEqualTo(2);
  }

  @Test
  void entriesFromTheBeginningCommitNoEntryAfterThem() throws IOException {
    send(1, RaftLog.INVALID_LOG_INDEX, 1, 1);
    send(2, 1, 1);
    assertThat(log.getLastCommittedIndex()).isZero();
  }
}
