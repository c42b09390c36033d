// Three nodes that can all reach one another; a client tells one of them some news.
link("a", "b")@1; link("a", "c")@1;
link("b", "a")@1; link("b", "c")@1;
link("c", "a")@1; link("c", "b")@1;
link(N, M)@next :- link(N, M);
news("a", "rain")@1;
knows(N, P)@next :- knows(N, P);

// What has reached a node that runs, and was not told to it, has reached all.
without(M, P) :- knows(N, P), link(N, M), notin knows(M, P);
pre(N, P) :- knows(N, P), notin news(N, P)@1, notin crash(N, N, _);
post(N, P) :- knows(N, P), notin without(_, P);
