# A key-value store that only named callers can use (docs/operate/authentication.md#access-rules).
apiVersion: dedalus.dev/v1alpha1
kind: DedalusProtocol
metadata: {name: kv-secure}
spec:
  program: {library: kv}
  workload: {transport: Http}
  access:
    # Only pods of the namespace "shop" can connect.
    from:
      - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: shop}}
    # Callers send a ServiceAccount token with the audience dedalus:NAMESPACE/kv-secure,
    # and trust the CAs in the ConfigMap kv-secure-ca.
    rules:
      - {serviceAccounts: [shop/web], requests: ["*"]}
      - {serviceAccounts: [shop/reports], requests: [get]}
