# Publishes the images for both architectures, and the charts. See docs/internals/images.md#workflows.
name: publish
on:
  push:
    tags: ["v*"]
permissions:
  contents: read
env:
  PREFIX: ${{ vars.IMAGE_PREFIX }}
jobs:
  test:
    uses: ./.github/workflows/test.yaml
  images:
    needs: test
    strategy:
      matrix:
        include:
          - {system: ubuntu-24.04, architecture: amd64}
          - {system: ubuntu-24.04-arm, architecture: arm64}
    runs-on: ${{ matrix.system }}
    timeout-minutes: 30
    permissions: {contents: read, packages: write}
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with: {distribution: temurin, java-version: "25"}
      - name: Check that the tag is the version
        run: 'grep -Fx "version: ${GITHUB_REF_NAME#v}" helm/dedalus-operator/Chart.yaml'
      - run: ./build images -Dimages.tag=built
      - name: Push the images of this architecture
        env:
          ARCHITECTURE: ${{ matrix.architecture }}
          ACCOUNT: ${{ secrets.REGISTRY_USER || github.actor }}
          PASSWORD: ${{ secrets.REGISTRY_PASSWORD || github.token }}
        run: |
          : "${PREFIX:?set the repository variable IMAGE_PREFIX}"
          docker login "${PREFIX%%/*}" --username "$ACCOUNT" --password-stdin <<<"$PASSWORD"
          for name in dedalus-node dedalus-operator; do
            image=$PREFIX/$name:${GITHUB_REF_NAME#v}-$ARCHITECTURE
            docker load --input "dist/images/target/$name.tar"
            docker tag "dedalus/$name:built" "$image"
            docker push "$image"
          done
  charts:
    needs: images
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions: {contents: read, packages: write}
    steps:
      - uses: actions/checkout@v5
      - name: Combine the architectures, and push the charts
        env:
          ACCOUNT: ${{ secrets.REGISTRY_USER || github.actor }}
          PASSWORD: ${{ secrets.REGISTRY_PASSWORD || github.token }}
        run: |
          docker login "${PREFIX%%/*}" --username "$ACCOUNT" --password-stdin <<<"$PASSWORD"
          helm registry login "${PREFIX%%/*}" --username "$ACCOUNT" --password-stdin <<<"$PASSWORD"
          for name in dedalus-node dedalus-operator; do
            image=$PREFIX/$name:${GITHUB_REF_NAME#v}
            docker buildx imagetools create --tag "$image" "$image-amd64" "$image-arm64"
          done
          dist/push-charts "$PREFIX"
