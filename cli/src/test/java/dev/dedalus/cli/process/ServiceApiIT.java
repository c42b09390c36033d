package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.client.ClientOptions;
import dev.dedalus.client.DedalusClient;
import dev.dedalus.client.RefusalReason;
import dev.dedalus.client.RequestException;
import dev.dedalus.value.Value;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Records, lists, optional values, defaults, statuses and checks, as each kind of client sees them.
 */
@Timeout(300)
class ServiceApiIT {
  private static final String HOME = "{'street':['b','a','b'],'city':'York'";

  @TempDir private Path temporary = Path.of("");

  @Test
  void allClientsSendAndReceiveTheDeclaredTypes() throws Exception {
    try (Running users = Running.start(temporary, "--base", "crds/samples/users.yaml");
        DedalusClient client =
            DedalusClient.connect(
                users.router(), ClientOptions.newSession().withTimeout(Duration.ofSeconds(60)))) {
      overHttp(users);
      withTheJavaClient(client);
      assertEquals(
          0,
          users
              .call(
                  "users", "register", "email=c", "bio=hi", "home=" + HOME.replace('\'', '"') + "}")
              .status());
      String profile = users.call("users", "by_email", "c").out().replace('"', '\'');
      assertTrue(
          profile.contains(
              "bio: 'hi', home: {'street': ['b', 'a', 'b'], 'city': 'York', 'floor': null})"),
          profile);
    }
  }

  private static void overHttp(Running users) throws Exception {
    expect(users, "by_email", "{'email':'a'}", 404, "'reply':'missing'");
    expect(users, "register", "{'email':'a','home':" + HOME + "}}", 201, "'reply':'created'");
    expect(
        users, "register", "{'email':'A','bio':null,'home':" + HOME + "}}", 409, "'reply':'taken'");
    expect(
        users,
        "by_email",
        "{'email':'a'}",
        200,
        "'name':'','bio':null,'home':" + HOME + ",'floor':null}");
    expect(users, "list", "", 200, "'email':'a'}]");
    expect(
        users,
        "register",
        "{'email':'','home':" + HOME + "}}",
        409,
        "`check length(email) in 1..254`");
    expect(users, "register", "{'email':'b','home':{'street':[]}}", 400, "home: city is missing");
    expect(
        users,
        "register",
        "{'email':'b','home':{'street':['a',1],'city':''}}",
        400,
        "home: street: element 1: expected string");
    expect(
        users,
        "register",
        "{'email':'b','home':" + HOME + ",'flor':1}}",
        400,
        "only the members of");
  }

  private static void expect(Running users, String request, String json, int status, String part)
      throws Exception {
    HttpResponse<String> response =
        users.post(
            "/v1/requests/" + request + "?timeout=60s",
            "application/json",
            json.replace('\'', '"'));
    assertEquals(status, response.statusCode(), response.body());
    assertTrue(response.body().replace('"', '\'').contains(part), response.body());
  }

  private static void withTheJavaClient(DedalusClient client) {
    Map<String, Object> home =
        Map.of("street", List.of("x", "x"), "city", "Hull", "floor", Optional.of(3L));
    Object user =
        Objects.requireNonNull(
            client
                .call("register", Map.of("email", "b", "home", home))
                .join()
                .fields()
                .get("user"));
    assertEquals("done", client.call("edit", Map.of("user", user, "name", "Bo")).join().name());
    assertEquals(
        Map.of(
            "id",
            3L,
            "user",
            user,
            "email",
            "b",
            "name",
            "Bo",
            "bio",
            Optional.empty(),
            "home",
            home),
        client.call("by_id", Map.of("user", user)).join().fields());
    assertEquals("page", client.send("list").join().relation());
    assertEquals(
        "home.city must be of type string",
        assertThrows(
                IllegalArgumentException.class,
                () ->
                    client.call(
                        "register", Map.of("email", "d", "home", Map.of("street", List.of()))))
            .getMessage());
    assertEquals(
        RefusalReason.CONSTRAINT,
        reason(client.call("register", Map.of("email", "", "home", home))));
    assertEquals(
        RefusalReason.INVALID,
        reason(
            client.send(
                "edit", Value.of(1), new Value.SetValue(List.of(Value.of("a"), Value.of("b"))))));
  }

  private static RefusalReason reason(CompletableFuture<?> reply) {
    return assertInstanceOf(
            RequestException.class, assertThrows(CompletionException.class, reply::join).getCause())
        .reason();
  }
}
