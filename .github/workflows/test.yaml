name: test
on:
  pull_request:
  push:
    branches: [main]
  workflow_call:
permissions:
  contents: read
jobs:
  unit:
    strategy:
      fail-fast: false
      matrix:
        system: [ubuntu-24.04, macos-15]
    runs-on: ${{ matrix.system }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
        with: {fetch-depth: 0}
      - uses: actions/setup-java@v5
        with: {distribution: temurin, java-version: "25", cache: maven}
      # On macOS, /bin/bash is version 3.2.
      - run: /bin/bash ./dedalus check crds/samples/tickets.yaml
      - run: /bin/bash ./build test -Dtier=2
      - run: /bin/bash ./build lint
      - run: /bin/bash ./build images
  cluster:
    strategy:
      fail-fast: false
      matrix:
        tests: [integration, e2e]
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
        with: {fetch-depth: 0}
      - uses: actions/setup-java@v5
        with: {distribution: temurin, java-version: "25", cache: maven}
      - uses: actions/setup-go@v6
        with: {go-version: "1.27"}
      - uses: actions/setup-python@v6
        with: {python-version: "3.15"}
      # Without root, the tests start K3s with Testcontainers, but only if its image is present.
      - run: docker pull rancher/k3s:v1.34.1-k3s1
      - run: ./build ${{ matrix.tests }}
