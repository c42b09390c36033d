# The successor of before-conversion.yaml, with two more nodes, a default and both kinds of rename.
apiVersion: dedalus.dev/v1alpha1
kind: DedalusPlan
metadata: {name: shop-2222222222}
spec:
  protocol: shop
  plan:
    hash: "22222222222222222222222222222222"
    program: "22222222222222222222222222222220"
    nodeImage: example/node:1
    kept:
    - name: store.at
      declaration: "(i: int) key () keep max(i) resizable"
    - name: store.entries
      declaration: "(bucket: string default, key: string, value: string) key (bucket, key) renames data"
    - name: store.floor
      declaration: "(n: int) key () keep max(n) renames low with a row"
    replication: {consensus: [store.at], unpositioned: {}}
    components:
    - {name: store, component: store, instances: 5, partitions: 1, survives: 2, keeps: [at, entries, floor], logs: true}
    routers: 1
