# A volume record in the first format, of a migrated plan with two replicas. The full plan is a placeholder.
apiVersion: v1
kind: ConfigMap
metadata:
  name: store-data-0123456789ab
  labels: {dedalus.dev/protocol: store, dedalus.dev/volumes: data-0123456789ab}
data:
  accept.abc123: "true"
  backup: b0123456789a
  claims: |-
    data-0123456789ab-store-replica-0-89ab-0
    data-0123456789ab-store-replica-1-89ab-0
  plan: store-4444444444-89ab
  protocol-uid: 00000000-0000-0000-0000-000000000001
  replaced.replica-1-0: 0a1b2c3d4e5f
  sequence: "3"
  started.replica-0-0: uid-0
  started.replica-1-0: uid-1
binaryData:
  dedalusplan.json.gz: H4sIAAAAAAACA7VSTW/bMAz9K4FOK5CltuOmiW+9ZcAGDNtx2IGWGFurLGmSnK4L/N9HRp2RAWlv44nixyPfE08CrHUJknY2iuYkFCowY1wpPN5q68dEURGq97WCTdGqA2x3coP35RpL2LXFbt2WW5QFiGkpokfJGD645KQz1BmTCyiWwhuwnOoh9hSuZyuumaQO6xTGfS6/m+3VcprZBRioeDPbq8WP6JNovp2EhQGZH3qjJazQpqAxUoVCaSCcZaH8O51waBaRsrZbLqSziUqbRfucMN6I6Xte98MAHcPhLxi8wVuONSWhSTd4Z6klXpl6mf8nqm1MYCXt01REEELSL99UktZjOOoj5scjPpO4EzvoeYb4y4Q2Mw7UJy2Di58xfMGfI0aaU68KTnVUncKITCG4MWHIiNn/eLW14lbZ0+GgyYQOwbHyuYk2T+6CCEPHlPci98mNRu3R+Pz0AZWWCRVfR+oJouvp6mjeVySdKVydP51ntmPU5w0uRAJFF7t3jE4V3ily1qTEIUCnDT7Y+HTmxLNc+wNlOp+5DAgJc5ipdC++QoM5ThgSSfIDzeGI6J0hcD5z/ZvOgFFmxaq3FSuz2NdSp5kLf8n0fwSppzcPlLKDO3KiKKt1fbe53+6gFdP0B5ukucMeBAAA
  plan.json.gz: cGxhbg==
