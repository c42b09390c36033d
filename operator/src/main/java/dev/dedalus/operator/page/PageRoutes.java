package dev.dedalus.operator.page;

import dev.dedalus.admin.watch.StatusPage;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.HostAndPort;
import io.vertx.ext.web.Route;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * {@code /ui} lists all protocols, {@code /ui/NAMESPACE/NAME} shows one: the same page, which asks
 * for {@code picture.json} below its path.
 */
@Singleton
public final class PageRoutes {
  private static final int FORBIDDEN = 403;
  private static final int NOT_FOUND = 404;
  private static final String HOME = "/ui";
  private static final String ONE = HOME + "/:namespace/:name";
  private static final String PICTURE = "/picture.json";

  private final StatusSnapshots snapshots;
  private final DashboardAccess access;
  private final StatusPage page = StatusPage.load();
  private final ScheduledExecutorService clock =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().name("pictures").daemon().factory());

  PageRoutes(StatusSnapshots snapshots, DashboardAccess access) {
    this.access = access;
    this.snapshots = snapshots;
  }

  /** Adds the routes, and begins to look at protocols. */
  void add(@Observes Router router) {
    route(router, HOME).handler(context -> send(context, "text/html", page.html()));
    route(router, HOME + PICTURE)
        .handler(context -> send(context, "application/json", snapshots.all()));
    route(router, ONE).handler(context -> send(context, "text/html", page.html()));
    route(router, ONE + PICTURE).handler(this::snapshot);
    var _ = clock.scheduleWithFixedDelay(snapshots::tick, 0, 1, TimeUnit.SECONDS);
  }

  private Route route(Router router, String path) {
    return router.get(path).handler(this::authorize);
  }

  private void authorize(RoutingContext context) {
    HttpServerRequest request = context.request();
    HostAndPort authority = request.authority();
    if (access.permits(
        request.localAddress().hostAddress(), authority == null ? null : authority.host())) {
      context.next();
      return;
    }
    context.response().setStatusCode(FORBIDDEN);
    send(
        context,
        "text/plain",
        "The dashboard is served only at localhost, through kubectl port-forward. To serve it to"
            + " every client of this port, set the chart value dashboard.expose to true.");
  }

  private void snapshot(RoutingContext context) {
    String namespace = context.pathParam("namespace");
    String name = context.pathParam("name");
    snapshots
        .snapshot(new ResourceID(name, namespace))
        .ifPresentOrElse(
            json -> send(context, "application/json", json),
            () -> {
              context.response().setStatusCode(NOT_FOUND);
              send(
                  context,
                  "text/plain",
                  "There is no protocol " + name + " in namespace " + namespace + ".");
            });
  }

  private void send(RoutingContext context, String type, String text) {
    page.headers().forEach(context.response()::putHeader);
    context.response().putHeader("Content-Type", type + "; charset=utf-8").end(text);
  }
}
