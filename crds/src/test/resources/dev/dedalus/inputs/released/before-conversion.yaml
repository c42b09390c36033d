# A hand-written plan with a resizable log and a `log key`. It has only the fields that a migration compares.
apiVersion: dedalus.dev/v1alpha1
kind: DedalusPlan
metadata: {name: shop-1111111111}
spec:
  protocol: shop
  plan:
    hash: "11111111111111111111111111111111"
    program: "11111111111111111111111111111110"
    nodeImage: example/node:1
    kept:
    - name: store.at
      declaration: "(i: int) key () keep max(i) resizable"
    - name: store.data
      declaration: "(key: string, value: string) key (key)"
    - name: store.low
      declaration: "(n: int, term: int)"
    replication: {consensus: [store.at], unpositioned: {}}
    components:
    - {name: store, component: store, instances: 3, partitions: 1, survives: 1, keeps: [at, data, low], logs: true}
    routers: 1
