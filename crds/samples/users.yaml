# User accounts, with records, lists, optional values, HTTP statuses and a check.
apiVersion: dedalus.dev/v1alpha1
kind: DedalusProtocol
metadata: {name: users}
spec:
  program:
    inline: |
      // The service is not sharded, because it finds a user by two keys, and lists all users.
      program users;

      type address = {street: list<string>, city: string, floor: int?};

      request register(email: string, name: string = "", bio: string?, home: address) -> created, taken;
      request by_id(user: int) -> profile, otherwise missing;
      request by_email(email: string) -> profile, otherwise missing;
      // An absent field keeps its value.
      request edit(user: int, name: string?, home: address?) -> done, otherwise missing;
      request remove(user: int) -> done, otherwise missing;
      request list(after: int = 0, limit: int = 100 in 1..1000) -> page;
      request in_city(city: string) -> counted;
      reply created(user: int) status 201;
      reply taken() status 409;
      reply missing() status 404;
      reply done();
      reply profile(user: int, email: string, name: string, bio: string?, home: address);
      reply page(| user: int, email: string);
      reply counted(n: int);

      service db survives 1 {
        table people(user: int, email: string, name: string, bio: string?, home: address) key (user)
          check length(email) in 1..254;

        // An address is stored in one spelling, so that it is unique.
        wanted(lower(trim(email))) :- register{email}.
        wanted(lower(trim(email))) :- by_email{email}.
        owner(user)                :- wanted(email), people{user, email}.

        people{user, email, name, bio, home} :+ register{name, bio, home}, wanted(email), !owner(_), revision(user).
        created{user}                        :~ register{}, !owner(_), revision(user).
        taken{}                              :~ register{}, owner(_).

        shown(user)                           :- by_id{user}.
        shown(user)                           :- by_email{}, owner(user).
        profile{user, email, name, bio, home} :~ shown(user), people{user, email, name, bio, home}.

        update people{user, name} :+ edit{user, name: given}, name in given.
        update people{user, home} :+ edit{user, home: given}, home in given.
        done{}                    :~ edit{user}, people{user}.
        delete people{user}       :+ remove{user}.
        done{}                    :~ remove{user}, people{user}.

        ranked(limit, user, email, index(; limit)) :- list{after, limit}, people{user, email}, user > after.
        page{| user, email}       :~ ranked(limit, user, email, i), i < limit.
        page{}                    :~ list{}.

        residents(home.city, count(user)) :- people{user, home}.
        counted{n}                        :~ in_city{city}, residents(city, n else 0).
      }

      test an_address_is_unique_in_any_spelling {
        register{email: "Ada@example.org", home: {street: ["Flat 2", "Mill Lane"], city: "Leeds"}};
        register{email: " ada@EXAMPLE.org", home: {street: [], city: "York"}};
        register{email: " ", home: {street: [], city: "York"}};
        by_email("ADA@example.org");
        in_city("Leeds");
        in_city("York");
        pre(user)  :- created{user}.
        post(user) :- taken{id: 2}, reject{id: 3, kind: "constraint"}, profile{user, bio: {}, home}, (1, "Mill Lane") in home.street,
          counted{id: 5, n: 1}, counted{id: 6, n: 0}.
      }
  workload: {transport: Http}
  goals: {maxPods: 4}
