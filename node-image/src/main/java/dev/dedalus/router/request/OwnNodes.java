package dev.dedalus.router.request;

import org.jspecify.annotations.Nullable;

/** The way to the nodes of this router's plan. Only requests with replies are paced. */
record OwnNodes(
    RequestTracker tracker, ShardStates shards, RequestPacing pacing, NodeDelivery delivery)
    implements Destination {
  @Override
  public Answer.@Nullable Refused refusal(RequestType entry, int shard) {
    QuotaAdmission quota = shards.get(shard).quota();
    return quota.rejects(entry) ? quota.refusal() : quota.backlogRefusal(entry);
  }

  @Override
  public void add(InFlightRequest request) {
    if (request.entry().form().answered()) {
      pacing.submit(request);
    } else {
      delivery.send(request);
      tracker.discard(request);
    }
  }

  @Override
  public void repeat(InFlightRequest request) {
    pacing.repeat(request);
  }

  @Override
  public void retry(InFlightRequest request) {
    pacing.retry(request);
  }

  @Override
  public void flush() {
    delivery.release(tracker::fail);
  }

  @Override
  public void remove(InFlightRequest request) {
    pacing.remove(request);
    delivery.remove(request);
  }
}
