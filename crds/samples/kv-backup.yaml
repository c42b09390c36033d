# A key-value store with a nightly backup to S3-compatible storage. Adjust the destination, and create its Secret:
#   kubectl create secret generic s3 --from-literal=accessKeyId=... --from-literal=secretAccessKey=...
# docs/operate/backups.md#scheduled-backups explains how to restore.
apiVersion: dedalus.dev/v1alpha1
kind: DedalusProtocol
metadata: {name: kv-backup}
spec:
  program: {library: kv}
  workload: {transport: Binary}
  goals: {maxPods: 10}
  backup:
    schedule: "0 3 * * *"
    destination:
      url: s3://backups/kv/
      endpoint: https://s3.example.com
      secretName: s3
    retention: {count: 14}
