# The manual as a website. "./build site" builds it, and fails on a broken link or a page that is not in the navigation.
site_name: Dedalus Operator
site_dir: target/site

theme:
  name: material
  font: false
  features: [navigation.tabs, navigation.footer, search.highlight]
  palette:
    - {media: "(prefers-color-scheme: light)", scheme: default}
    - {media: "(prefers-color-scheme: dark)", scheme: slate}
extra_css: [site/extra.css]

plugins: [search]
hooks: [docs/site/github_compatibility.py, docs/site/highlighting.py]

markdown_extensions:
  - pymdownx.highlight
  - pymdownx.superfences:
      custom_fences:
        - name: mermaid
          class: mermaid
          format: !!python/name:pymdownx.superfences.fence_code_format
  - toc:
      permalink: true
      # The same anchors as on GitHub.
      slugify: !!python/object/apply:pymdownx.slugs.slugify {kwds: {case: lower}}

validation:
  omitted_files: warn
  absolute_links: warn
  unrecognized_links: warn
  anchors: warn

exclude_docs: |
  /requirements.txt
  /site/*.py
  __pycache__/

not_in_nav: |
  /errors/DED-*.md
  /decisions/0*.md

nav:
  - Home: index.md
  - Start:
      - "Tutorial: a replicated service": start/tutorial.md
      - "Tutorial: a protocol": start/protocol.md
      - "Tutorial: optimize a protocol": start/optimize.md
      - Kubernetes quickstart: start/quickstart.md
      - Installation: start/installation.md
  - Concepts:
      - Concepts and glossary: concepts/concepts.md
      - Decoupling and partitioning: concepts/rewrites.md
      - Architecture: concepts/architecture.md
      - Guarantees: concepts/guarantees.md
      - Limits and known issues: concepts/limits.md
  - Write:
      - Replicated services: write/replicated.md
      - "Waiting, timers and messages": write/workflows.md
      - Development server and editors: write/development.md
      - Language: write/language.md
      - Testing: write/testing.md
      - Writing for scale: write/scaling.md
      - Tuning a program: write/tuning.md
      - State machines on Paxos and Raft: write/state-machines.md
      - Custom functions: write/functions.md
      - Converting other dialects: write/converting.md
  - Library:
      - Choosing a service: library/index.md
      - store: library/store.md
      - queue: library/queue.md
      - lock and sharded-lock: library/locks.md
      - kv: library/kv.md
      - raft: library/raft.md
      - log: library/log.md
      - chain: library/chain.md
      - quorum-write: library/quorum-write.md
      - twopc: library/twopc.md
      - Services on Paxos: library/paxos.md
      - Benchmarks from the paper: library/benchmarks.md
  - Operate:
      - Pods: operate/pods.md
      - Hibernation: operate/hibernation.md
      - Storage: operate/storage.md
      - Memory: operate/memory.md
      - Scaling: operate/scaling.md
      - Live migration: operate/migration.md
      - Backups: operate/backups.md
      - Query, export and import: operate/data.md
      - Failures and maintenance: operate/failures.md
      - Replica consistency: operate/replicas.md
      - Security: operate/security.md
      - TLS: operate/tls.md
      - Authentication: operate/authentication.md
      - Keys in Secrets: operate/secrets.md
      - Upgrades: operate/upgrades.md
      - Monitoring: operate/monitoring.md
      - GitOps: operate/gitops.md
      - Troubleshooting: operate/troubleshooting.md
  - Reference:
      - Commands: reference/commands.md
      - Command-line conventions: reference/command-line.md
      - Custom resources: reference/resources.md
      - Conditions and events: reference/conditions.md
      - Client API: reference/client-api.md
      - Batches: reference/batches.md
      - Clients for Go and Python: reference/clients.md
      - Metrics: reference/metrics.md
      - Performance: reference/performance.md
      - Error codes: errors/index.md
  - Internals:
      - Rewrites and their proofs: internals/rewrites.md
      - Planner: internals/planner.md
      - Engine: internals/engine.md
      - Write-ahead log: internals/wal.md
      - Gates: internals/gates.md
      - Joint steps: internals/joint-steps.md
      - Reliable channels: internals/reliable-channels.md
      - Crash recovery: internals/recovery.md
      - Correctness of live migration: internals/migration.md
      - Stored formats: internals/formats.md
      - Backup format: internals/backup-format.md
      - Peer protocol: internals/peer-protocol.md
      - Processes: internals/processes.md
      - Images: internals/images.md
      - How the project is tested: internals/verification.md
      - Benchmark methods: internals/benchmarks.md
      - Design decisions: decisions/index.md
