package dev.dedalus.cli.overload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Messages and timers neither exhaust a default pod nor hold up other keys. */
@Tag("slow-overload-messages")
class FlowControlIT {
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  private static final Manifest FEEDS =
      Manifest.inline(
          "feeds",
          """
          // allow DED-0904: rows are kept
          program feeds;
          request follow(author: int, readers: set<int>) sharded by author -> done;
          request post(user: int, author: int, note: int) sharded by user -> done;
          request touch(user: int) sharded by user -> done;
          request unread(user: int) sharded by user -> has;
          reply done(); reply has(n: int);
          channel publish(author: int, note: int) sharded by author;
          channel notify(user: int, author: int, note: int) sharded by user;
          service hub survives 0 {
            table followers(author: int, user: int) sharded by author;
            table badges(user: int, n: int) key (user) sharded by user;
            followers{author, user} :+ follow{author, readers}, user in readers.
            publish{author, note} :~ post{author, note}.
            notify{user, author, note} :~ publish{author, note}, followers{author, user}.
            badges{user, n: n + 1} :+ notify{user}, badges{user, n else 0}.
            badges{user, n: 0} :+ touch{user}.
            done{} :~ follow{}. done{} :~ post{}. done{} :~ touch{}.
            has{n} :~ unread{user}, badges{user, n else 0}.
          }
          """);

  private static final Manifest GOSSIP =
      Manifest.inline(
          "gossip",
          """
          // allow DED-0904: rows are kept
          program gossip;
          request link(user: int, others: set<int>) sharded by user -> done;
          request start(user: int) sharded by user -> done;
          request seen(user: int) sharded by user -> has;
          reply done(); reply has(n: int);
          channel tell(user: int) sharded by user;
          service hub survives 1 {
            table friends(user: int, other: int) sharded by user;
            table heard(user: int, n: int) key (user) sharded by user;
            friends{user, other} :+ link{user, others}, other in others, user >= 5000.
            tell{user} :~ start{user}.
            tell{user: other} :~ tell{user}, friends{user, other}, other != user.
            heard{user, n: n + 1} :+ tell{user}, heard{user, n else 0}.
            done{} :~ link{}. done{} :~ start{}.
            has{n} :~ seen{user}, heard{user, n else 0}.
          }
          """);

  private static final Manifest UPLOADS =
      Manifest.inline(
          "uploads",
          """
          program uploads;
          request upload(file: int, text: string) sharded by file -> done;
          request sweep(file: int) sharded by file -> done exempt from quota;
          request pulse(file: int) sharded by file -> done;
          request stock() from all shards -> figures;
          reply done(); reply figures(sum files: int, sum beats: int);
          service shelf survives 0 {
            table files(file: int, text: string) key (file) sharded by file;
            table sweeps(file: int, due: int) key (file) fires at due sharded by file;
            table pulses(file: int, beats: int, due: int) key (file) fires at due sharded by file;
            files{file, text} :+ upload{file, text}.
            sweeps{file, due: 0} :+ sweep{file}.
            delete files{file} :+ fired sweeps{file}.
            pulses{file, beats: 0, due: t} :+ pulse{file}, now(t).
            pulses{file, beats: beats + 1, due: t} :+ fired pulses{file, beats}, now(t).
            done{} :~ upload{}. done{} :~ sweep{}. done{} :~ pulse{}.
            stored(count(file)) :- files{file}.
            beaten(sum(beats; file)) :- pulses{file, beats}.
            figures{files: n, beats: b} :~ stock{}, stored(n else 0), beaten(b else 0).
          }
          """);

  private static final Manifest MAIL =
      Manifest.inline(
          "mail",
          """
          // allow DED-0904: rows are kept
          program mail;
          request write(user: int, reader: int, text: string) sharded by user -> done;
          request remind(user: int) sharded by user -> done;
          request enlarge(user: int) sharded by user -> done;
          request used(user: int) sharded by user -> has;
          reply done(); reply has(chars: int);
          channel letter(user: int, text: string) sharded by user;
          service office survives 0 {
            table boxes(user: int, chars: int) key (user) check chars <= 100000 sharded by user;
            table reminders(user: int, due: int) key (user) fires at due sharded by user;
            letter{user: reader, text} :~ write{reader, text}.
            boxes{user, chars: n + length(text)} :+ letter{user, text}, boxes{user, chars: n else 0}.
            reminders{user, due: t + 100} :+ remind{user}, now(t).
            boxes{user, chars: n + 1} :+ fired reminders{user}, boxes{user, chars: n else 0}.
            boxes{user, chars: -100000000} :+ enlarge{user}.
            done{} :~ write{}. done{} :~ remind{}. done{} :~ enlarge{}.
            has{chars} :~ used{user}, boxes{user, chars else 0}.
          }
          """);

  private static int number(Deployment service, Request request, String field) {
    return service.askUntilServed(request).field(field).asInt();
  }

  @Test
  void thirtyPostsReachTwentyThousandFollowers() throws IOException {
    Deployment.test(
        FEEDS,
        service -> {
          List<Integer> readers = IntStream.range(0, 20_000).boxed().toList();
          service.askUntilServed(Request.of("follow", "author", 1, "readers", readers));
          Map<String, Integer> posts =
              Burst.once(service, 30, i -> Request.of("post", "user", i, "author", 1, "note", i));
          int accepted = posts.getOrDefault("200", 0);
          assertEquals(30, accepted + posts.getOrDefault("429", 0), posts::toString);
          try (Clients others =
              new Clients(service, 1, _ -> Request.of("touch", "user", -1), "done")) {
            for (int reader : List.of(1, 19_999)) {
              Request unread = Request.of("unread", "user", reader);
              service.await("all posts", PATIENCE, () -> number(service, unread, "n") == accepted);
            }
            others.await(1);
          }
        });
  }

  @Test
  void aLoopStallsWithRoomForWritesUntilItIsPurged() throws IOException {
    Deployment.test(
        GOSSIP,
        service -> {
          List<Integer> users = IntStream.range(5_000, 5_020).boxed().toList();
          users.forEach(
              user -> service.askUntilServed(Request.of("link", "user", user, "others", users)));
          service.askUntilServed(Request.of("start", "user", 5_000).withNewKey());
          service.await(
              "a stall",
              PATIENCE.multipliedBy(2),
              () -> service.gauge("dedalus_messages_stalled") == 1);
          long parked = service.gauge("dedalus_messages_parked");
          assertEquals(parked, service.gauge("dedalus_messages_pending"));
          service.ask(Request.of("link", "user", 6_000, "others", users)).require("done");
          service.ask(Request.of("start", "user", 6_000)).require("429");

          // Afterwards, every server has its parked messages from a snapshot.
          for (Pod server : service.nodes()) {
            service.loseDisk(server);
            service.restart(List.of(server));
          }
          service.await(
              "the same stall",
              PATIENCE,
              () ->
                  service.gauge("dedalus_messages_stalled") == 1
                      && service.gauge("dedalus_messages_parked") >= parked);

          long dropped = 0;
          for (boolean isComplete = false; !isComplete; ) {
            JsonNode purge = service.post("/v1/parked-messages/tell/drop").json();
            dropped += purge.required("dropped").asLong();
            isComplete = purge.required("complete").asBoolean();
          }
          assertTrue(dropped >= parked, dropped + " of " + parked);
          service.await(
              "the end of the loop",
              PATIENCE,
              () ->
                  service.gauge("dedalus_messages_pending")
                          + service.gauge("dedalus_messages_stalled")
                      == 0);
          service.askUntilServed(Request.of("start", "user", 1));
        });
  }

  /** The periodic jobs first fire more often than the reserve would allow if it counted firings. */
  @Test
  void timersDeleteDataAtTheQuota() throws IOException {
    Deployment.test(
        UPLOADS.withShards(4),
        service -> {
          Request stock = Request.of("stock");
          IntStream.range(0, 256)
              .forEach(file -> service.askUntilServed(Request.of("pulse", "file", file)));
          int files = 0;
          while (service.ask(upload(files++)).status() != 507) {
            service.requireNoExit();
          }
          int beats = number(service, stock, "beats");
          service.await(
              "firings", PATIENCE, () -> number(service, stock, "beats") > beats + 100_000);
          IntStream.range(0, files)
              .forEach(file -> service.askUntilServed(Request.of("sweep", "file", file)));
          service.await("the deletions", PATIENCE, () -> number(service, stock, "files") == 0);
          service.askUntilServed(upload(0));
        });
  }

  private static Request upload(int file) {
    return Request.of("upload", "file", file, "text", RequestGenerator.text(file, 900_000));
  }

  @Test
  void theDeadLettersOfOneKeyStopNoOtherAndAreRetriedTogether() throws IOException {
    Deployment.test(
        MAIL.withShards(4),
        service -> {
          for (int i = 0; i < 290; i++) {
            String text = RequestGenerator.text(i, i < 40 ? 500_000 : 100_001);
            service.askUntilServed(
                Request.of("write", "user", 1, "reader", i < 40 ? 2 : 5, "text", text)
                    .withNewKey());
          }
          service.await(
              "dead letters", PATIENCE, () -> service.gauge("dedalus_dead_letters") == 290);
          service.askUntilServed(Request.of("remind", "user", 3));
          service.askUntilServed(
              Request.of("write", "user", 4, "reader", 3, "text", "0123456789").withNewKey());
          service.await(
              "the other key",
              PATIENCE,
              () -> number(service, Request.of("used", "user", 3), "chars") == 11);

          assertEquals(400, service.post("/v1/dead-letters/drop").status());
          assertEquals(400, service.post("/v1/dead-letters/drop?channel=letter&kye=2").status());
          assertEquals(400, service.post("/v1/dead-letters/drop?channel=reminders").status());
          assertEquals(400, service.post("/v1/parked-messages/reminders/drop").status());
          service.askUntilServed(Request.of("enlarge", "user", 5));
          assertEquals(250, applyToAll(service, "retry?channel=letter&key=5"));
          assertEquals(
              250 * 100_001 - 100_000_000, number(service, Request.of("used", "user", 5), "chars"));
          assertEquals(40, applyToAll(service, "drop?channel=letter"));
          service.await("no letters", PATIENCE, () -> service.gauge("dedalus_dead_letters") == 0);
        });
  }

  private static int applyToAll(Deployment service, String operation) {
    int letters = 0;
    for (String after = "0-0"; !after.isEmpty(); ) {
      JsonNode result = service.post("/v1/dead-letters/" + operation + "&after=" + after).json();
      letters += result.required("letters").asInt();
      after = result.path("after").asText("");
    }
    return letters;
  }
}
