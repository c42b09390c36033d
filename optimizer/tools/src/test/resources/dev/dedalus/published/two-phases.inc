// The coordinator asks while it has not decided; all must agree.
include "commit.inc";
open(K, T) :- begin(K, T);
open(K, T)@next :- open(K, T), notin done(K, T), notin undone(K, T);
ask(M, K, T)@async :- open(K, T), member(K, M);
ready(M, T) :- ask(M, _, T), able(M, T);
yes(K, M, T)@async :- ask(M, K, T), able(M, T);
agreed(K, M, T) :- yes(K, M, T);
agreed(K, M, T)@next :- agreed(K, M, T);
lacks(K, T) :- open(K, T), member(K, M), notin agreed(K, M, T);
done(K, T)@next :- open(K, T), agreed(K, _, T), notin lacks(K, T), notin undone(K, T);
done(M, T)@async :- done(K, T), member(K, M);
undone(M, T)@async :- undone(K, T), member(K, M);
