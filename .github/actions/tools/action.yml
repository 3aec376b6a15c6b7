name: Tools
description: Installs Java 25, Maven 3.10 and Node.js 26. It needs an older Maven, which the runners have.

runs:
  using: composite
  steps:
    - uses: actions/setup-java@v6
      with:
        distribution: temurin
        java-version: 25
    - uses: actions/setup-node@v7
      with:
        node-version: 26
    # Outside the project, because its enforcer refuses the older Maven.
    - name: Unpack Maven
      shell: bash
      env:
        VERSION: 3.10.3
      run: |
        cd "$RUNNER_TEMP"
        mvn -B -ntp -q org.apache.maven.plugins:maven-dependency-plugin:3.11.0:unpack \
          "-Dartifact=org.apache.maven:apache-maven:$VERSION:tar.gz:bin" "-DoutputDirectory=$RUNNER_TEMP"
        echo "$RUNNER_TEMP/apache-maven-$VERSION/bin" >> "$GITHUB_PATH"
