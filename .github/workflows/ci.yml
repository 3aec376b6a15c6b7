name: CI

on:
  push:
    branches: [main]
    tags: ['v*']
  pull_request:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  verify:
    name: JDK ${{ matrix.java }}
    runs-on: ubuntu-latest
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        java: [17, 21, 25]
    # .ci/run installs Debian's packages, and the network tests create namespaces, which takes privileges.
    container:
      image: debian:12
      options: --privileged --init
    steps:
      - name: Install Git and Maven
        run: |
          apt-get -qq update
          apt-get -qq install -y --no-install-recommends ca-certificates curl bzip2 git maven
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v5
        with:
          # The golden files are compared with the latest release tag.
          fetch-depth: 0
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          # The last version is the default. One system test always runs on JDK 21.
          java-version: |
            21
            ${{ matrix.java }}
      # .ci/run gets the API server of Kubernetes from conda-forge.
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - run: JAVA_21_HOME="$JAVA_HOME_21_X64" bash .ci/run
      - name: Keep the reports and logs
        if: always()
        uses: actions/upload-artifact@v4
        with:
          name: reports-${{ matrix.java }}
          path: |
            **/target/surefire-reports
            **/target/failsafe-reports
            **/target/**/*.log
            **/target/screens
            **/target/japicmp

  # The README's two commands. The system tests need Linux.
  desktop:
    name: ${{ matrix.os }}
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, windows-latest]
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 17
      - run: mvn -B -ntp verify
      - run: mvn -q spring-boot:run "-Dmaven.test.skip" "-Dspring-boot.run.arguments=--demo.exit=true"
      - name: Keep the reports and logs
        if: always()
        uses: actions/upload-artifact@v4
        with:
          name: reports-${{ matrix.os }}
          path: |
            **/target/surefire-reports
            **/target/failsafe-reports
            **/target/**/*.log
