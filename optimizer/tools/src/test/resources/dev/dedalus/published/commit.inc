// A coordinator and three members, all of which are able to do what it begins.
begin("k", "pay")@1;
member("k", "x")@1; member("k", "y")@1; member("k", "z")@1;
member(N, M)@next :- member(N, M);
able("x", "pay")@1; able("y", "pay")@1; able("z", "pay")@1;
able(M, T)@next :- able(M, T);
ready(M, T)@next :- ready(M, T);
done(N, T)@next :- done(N, T);
undone(N, T)@next :- undone(N, T);

// Once a member is ready at least two nodes decide, and no two otherwise.
decided(N, T, "done") :- done(N, T);
decided(N, T, "undone") :- undone(N, T);
torn(T) :- decided(_, T, V), decided(_, T, W), V != W;
pre("decides", T) :- ready(_, T);
post("decides", T) :- decided(N, T, _), decided(M, T, _), N != M;
pre("agrees", T) :- decided(_, T, _);
post("agrees", T) :- decided(_, T, _), notin torn(T);
