# The limit leaves room for the third replica of revision 7.
apiVersion: dedalus.dev/v1alpha1
kind: DedalusProtocol
metadata: {name: kv}
spec:
  program: {library: kv}
  goals: {maxPods: 9}
