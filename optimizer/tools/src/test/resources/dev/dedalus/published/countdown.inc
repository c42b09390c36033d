// late(N, What) holds once, so many ticks after wait(N, What, Ticks), unless it is stopped.
left(N, What, Ticks) :- wait(N, What, Ticks);
left(N, What, Ticks - 1)@next :- left(N, What, Ticks), notin stop(N, What), Ticks > 0;
late(N, What) :- left(N, What, 0);
