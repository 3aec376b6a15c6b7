version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: weekly
    groups:
      maven:
        update-types: [minor, patch]
    ignore:
      # Later versions miss a break of the API without failing. See the comment in pom.xml.
      - dependency-name: com.github.siom79.japicmp:japicmp-maven-plugin
      # Later versions do not run on JDK 17.
      - dependency-name: com.google.errorprone:error_prone_core
        versions: ['[2.43,)']
      - dependency-name: com.puppycrawl.tools:checkstyle
        versions: ['[13,)']
  - package-ecosystem: npm
    directory: /.site
    schedule:
      interval: weekly
    groups:
      npm:
        update-types: [minor, patch]
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: weekly
    groups:
      github-actions:
        update-types: [minor, patch]
