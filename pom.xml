<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
		xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd"
		child.project.url.inherit.append.path="false">
	<modelVersion>4.0.0</modelVersion>

	<groupId>io.gossip</groupId>
	<artifactId>gossip-parent</artifactId>
	<version>0.1.0-SNAPSHOT</version>
	<packaging>pom</packaging>
	<name>Gossip</name>
	<description>Cluster membership for Spring Boot applications, by gossip.</description>
	<url>${repository.url}</url>
	<licenses>
		<license>
			<name>Apache License, Version 2.0</name>
			<url>https://www.apache.org/licenses/LICENSE-2.0</url>
		</license>
	</licenses>
	<developers>
		<developer>
			<name>The maintainers of Gossip</name>
			<url>${repository.url}</url>
		</developer>
	</developers>
	<scm child.scm.connection.inherit.append.path="false" child.scm.developerConnection.inherit.append.path="false"
			child.scm.url.inherit.append.path="false">
		<connection>scm:git:${repository.url}.git</connection>
		<developerConnection>scm:git:${repository.url}.git</developerConnection>
		<url>${repository.url}</url>
	</scm>

	<modules>
		<module>gossip-core</module>
		<module>gossip-spring-boot-autoconfigure</module>
		<module>gossip-spring-boot-starter</module>
		<module>sample-app</module>
	</modules>

	<properties>
		<!-- The public address of this repository. The profile `release` refuses to install or deploy with this one. -->
		<repository.url>https://example.org/gossip</repository.url>

		<maven.compiler.release>17</maven.compiler.release>
		<project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
		<project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>

		<spring-boot.version>4.1.2</spring-boot.version>
		<!-- The release train for the tests of other libraries. The library compiles against its commons. -->
		<spring-cloud.version>2025.1.5</spring-cloud.version>
		<spring-cloud-commons.version>5.0.5</spring-cloud-commons.version>
		<curator.version>5.9.0</curator.version>
		<axe-core.version>4.11.0</axe-core.version>
		<spring-cloud-openfeign.version>5.0.4</spring-cloud-openfeign.version>
		<archunit.version>1.5.0</archunit.version>
		<jmh.version>1.37</jmh.version>
		<jazzer.version>0.24.0</jazzer.version>
		<checkstyle.version>12.3.1</checkstyle.version>
		<error-prone.version>2.42.0</error-prone.version>
		<nullaway.version>0.14.3</nullaway.version>

		<!-- `mvn spring-boot:run` at the root runs in every module; only sample-app says yes. -->
		<spring-boot.run.skip>true</spring-boot.run.skip>

		<!-- Surefire: tests tagged `gate` or `slow` run with -Pgates only. -->
		<test.tags.excluded>gate,slow</test.tags.excluded>
		<maven.test.redirectTestOutputToFile>true</maven.test.redirectTestOutputToFile>
		<test.heap>768m</test.heap>
		<test.jvm/>
		<test.arguments>-Xmx${test.heap} ${test.jvm} -XX:+UseSerialGC -Xshare:off -XX:+EnableDynamicAgentLoading -Dfile.encoding=UTF-8</test.arguments>

		<!-- Checks of Error Prone that are matters of style here: ordinals index arrays, and brackets help. -->
		<error-prone.args>-Xep:BadImport:OFF -Xep:EnumOrdinal:OFF -Xep:RedundantControlFlow:OFF -Xep:UnnecessaryParentheses:OFF</error-prone.args>
	</properties>

	<dependencyManagement>
		<dependencies>
			<dependency>
				<groupId>io.gossip</groupId>
				<artifactId>gossip-core</artifactId>
				<version>${project.version}</version>
			</dependency>
			<dependency>
				<groupId>io.gossip</groupId>
				<artifactId>gossip-spring-boot-autoconfigure</artifactId>
				<version>${project.version}</version>
			</dependency>
			<dependency>
				<groupId>io.gossip</groupId>
				<artifactId>gossip-spring-boot-starter</artifactId>
				<version>${project.version}</version>
			</dependency>
			<dependency>
				<groupId>org.springframework.boot</groupId>
				<artifactId>spring-boot-dependencies</artifactId>
				<version>${spring-boot.version}</version>
				<type>pom</type>
				<scope>import</scope>
			</dependency>
			<dependency>
				<groupId>org.springframework.cloud</groupId>
				<artifactId>spring-cloud-commons</artifactId>
				<version>${spring-cloud-commons.version}</version>
			</dependency>
			<dependency>
				<groupId>org.springframework.cloud</groupId>
				<artifactId>spring-cloud-loadbalancer</artifactId>
				<version>${spring-cloud-commons.version}</version>
			</dependency>
			<dependency>
				<groupId>org.springframework.cloud</groupId>
				<artifactId>spring-cloud-starter-loadbalancer</artifactId>
				<version>${spring-cloud-commons.version}</version>
			</dependency>
			<dependency>
				<groupId>org.apache.curator</groupId>
				<artifactId>curator-framework</artifactId>
				<version>${curator.version}</version>
				<exclusions>
					<!-- 10 MB of native code, for TLS by Netty, which this client does not use -->
					<exclusion>
						<groupId>io.netty</groupId>
						<artifactId>netty-tcnative-boringssl-static</artifactId>
					</exclusion>
				</exclusions>
			</dependency>
			<dependency>
				<groupId>org.apache.curator</groupId>
				<artifactId>curator-test</artifactId>
				<version>${curator.version}</version>
				<exclusions>
					<!-- 10 MB of native code, for TLS by Netty, which this client does not use -->
					<exclusion>
						<groupId>io.netty</groupId>
						<artifactId>netty-tcnative-boringssl-static</artifactId>
					</exclusion>
				</exclusions>
			</dependency>
			<dependency>
				<groupId>com.tngtech.archunit</groupId>
				<artifactId>archunit</artifactId>
				<version>${archunit.version}</version>
			</dependency>
			<dependency>
				<groupId>org.openjdk.jmh</groupId>
				<artifactId>jmh-core</artifactId>
				<version>${jmh.version}</version>
			</dependency>
		</dependencies>
	</dependencyManagement>

	<build>
		<resources>
			<resource>
				<directory>src/main/resources</directory>
			</resource>
			<!-- Every jar carries the licence. -->
			<resource>
				<directory>${project.basedir}/..</directory>
				<includes>
					<include>LICENSE</include>
				</includes>
				<targetPath>META-INF</targetPath>
			</resource>
		</resources>
		<pluginManagement>
			<plugins>
				<plugin>
					<groupId>org.apache.maven.plugins</groupId>
					<artifactId>maven-clean-plugin</artifactId>
					<version>3.5.0</version>
				</plugin>
				<plugin>
					<groupId>org.apache.maven.plugins</groupId>
					<artifactId>maven-resources-plugin</artifactId>
					<version>3.5.0</version>
				</plugin>
				<plugin>
					<groupId>org.apache.maven.plugins</groupId>
					<artifactId>maven-compiler-plugin</artifactId>
					<version>3.15.0</version>
				</plugin>
				<plugin>
					<groupId>org.apache.maven.plugins</groupId>
					<artifactId>maven-surefire-plugin</artifactId>
					<version>3.5.6</version>
				</plugin>
				<plugin>
					<groupId>org.apache.maven.plugins</groupId>
					<artifactId>maven-jar-plugin</artifactId>
					<version>3.5.1</version>
					<configuration>
						<archive>
							<manifestEntries>
								<Automatic-Module-Name>${module.name}</Automatic-Module-Name>
							</manifestEntries>
						</archive>
					</configuration>
				</plugin>
				<plugin>
					<groupId>org.apache.maven.plugins</groupId>
					<artifactId>maven-install-plugin</artifactId>
					<version>3.1.4</version>
				</plugin>
				<plugin>
					<groupId>org.apache.maven.plugins</groupId>
					<artifactId>maven-deploy-plugin</artifactId>
					<version>3.1.4</version>
				</plugin>
				<plugin>
					<groupId>org.apache.maven.plugins</groupId>
					<artifactId>maven-source-plugin</artifactId>
					<version>3.4.0</version>
				</plugin>
				<plugin>
					<groupId>org.apache.maven.plugins</groupId>
					<artifactId>maven-javadoc-plugin</artifactId>
					<version>3.12.0</version>
					<configuration>
						<!-- Broken links and tags fail the build. A comment that would only repeat the name is not required. -->
						<doclint>all,-missing</doclint>
						<failOnWarnings>true</failOnWarnings>
						<quiet>true</quiet>
						<linksource>true</linksource>
						<excludePackageNames>*.internal:*.internal.*</excludePackageNames>
					</configuration>
				</plugin>
				<plugin>
					<groupId>org.apache.maven.plugins</groupId>
					<artifactId>maven-site-plugin</artifactId>
					<version>3.21.0</version>
				</plugin>
				<plugin>
					<groupId>org.apache.maven.plugins</groupId>
					<artifactId>maven-enforcer-plugin</artifactId>
					<version>3.6.3</version>
				</plugin>
				<plugin>
					<groupId>org.codehaus.mojo</groupId>
					<artifactId>exec-maven-plugin</artifactId>
					<version>3.6.4</version>
				</plugin>
				<plugin>
					<groupId>io.spring.javaformat</groupId>
					<artifactId>spring-javaformat-maven-plugin</artifactId>
					<version>0.0.48</version>
				</plugin>
				<!-- Managed here so that the prefix `spring-boot:` resolves at the root. -->
				<plugin>
					<groupId>org.springframework.boot</groupId>
					<artifactId>spring-boot-maven-plugin</artifactId>
					<version>${spring-boot.version}</version>
				</plugin>
			</plugins>
		</pluginManagement>
		<plugins>
			<plugin>
				<groupId>org.apache.maven.plugins</groupId>
				<artifactId>maven-enforcer-plugin</artifactId>
				<executions>
					<execution>
						<id>tools</id>
						<goals>
							<goal>enforce</goal>
						</goals>
						<configuration>
							<rules>
								<requireMavenVersion>
									<version>[3.8,)</version>
								</requireMavenVersion>
								<requireJavaVersion>
									<version>[17,)</version>
								</requireJavaVersion>
							</rules>
						</configuration>
					</execution>
				</executions>
			</plugin>
			<plugin>
				<groupId>org.apache.maven.plugins</groupId>
				<artifactId>maven-compiler-plugin</artifactId>
				<configuration>
					<parameters>true</parameters>
				</configuration>
			</plugin>
			<!-- Classes named ...Tests use neither sockets nor real time. Their output goes to target/surefire-reports. -->
			<plugin>
				<groupId>org.apache.maven.plugins</groupId>
				<artifactId>maven-surefire-plugin</artifactId>
				<configuration>
					<forkCount>2</forkCount>
					<argLine>${test.arguments}</argLine>
					<excludedGroups>${test.tags.excluded}</excludedGroups>
					<trimStackTrace>false</trimStackTrace>
				</configuration>
			</plugin>
			<!-- Classes named ...IT may use both. Their output goes to target/failsafe-reports. -->
			<plugin>
				<groupId>org.apache.maven.plugins</groupId>
				<artifactId>maven-failsafe-plugin</artifactId>
				<version>3.5.6</version>
				<configuration>
					<forkCount>2</forkCount>
					<argLine>${test.arguments}</argLine>
					<excludedGroups>${test.tags.excluded}</excludedGroups>
					<trimStackTrace>false</trimStackTrace>
					<!-- The jar of the sample is repackaged, and cannot be put on a class path. -->
					<classesDirectory>${project.build.outputDirectory}</classesDirectory>
				</configuration>
				<executions>
					<execution>
						<goals>
							<goal>integration-test</goal>
							<goal>verify</goal>
						</goals>
					</execution>
				</executions>
			</plugin>
		</plugins>
	</build>

	<profiles>
		<!-- Formatting, Checkstyle, Error Prone and compiler warnings: mandatory in CI, but too slow for every build. -->
		<profile>
			<id>lint</id>
			<properties>
				<!-- -Werror stops at the first class with a warning; =false on the command line lists all. -->
				<maven.compiler.failOnWarning>true</maven.compiler.failOnWarning>
			</properties>
			<build>
				<plugins>
					<plugin>
						<groupId>io.spring.javaformat</groupId>
						<artifactId>spring-javaformat-maven-plugin</artifactId>
						<executions>
							<execution>
								<id>format</id>
								<phase>validate</phase>
								<goals>
									<goal>validate</goal>
								</goals>
							</execution>
						</executions>
					</plugin>
					<!-- Error Prone runs inside Maven's own JVM: .mvn/jvm.config opens javac to it. -->
					<plugin>
						<groupId>org.apache.maven.plugins</groupId>
						<artifactId>maven-compiler-plugin</artifactId>
						<configuration>
							<compilerArgs>
								<!-- processing: "no processor claimed" is no defect. classfile: annotations of
									optional dependencies of our dependencies are absent by design. -->
								<arg>-Xlint:all,-processing,-classfile</arg>
								<arg>-XDcompilePolicy=simple</arg>
								<arg>--should-stop=ifError=FLOW</arg>
								<arg>-Xplugin:ErrorProne -Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true ${error-prone.args}</arg>
							</compilerArgs>
							<annotationProcessorPaths combine.children="append">
								<path>
									<groupId>com.google.errorprone</groupId>
									<artifactId>error_prone_core</artifactId>
									<version>${error-prone.version}</version>
								</path>
								<path>
									<groupId>com.uber.nullaway</groupId>
									<artifactId>nullaway</artifactId>
									<version>${nullaway.version}</version>
								</path>
							</annotationProcessorPaths>
						</configuration>
						<executions>
							<!-- Tests without NullAway: a null that nobody expects makes a test red anyway; and
								of Error Prone only what is wrong, not what could be put more elegantly. -->
							<execution>
								<id>default-testCompile</id>
								<configuration>
									<compilerArgs combine.self="override">
										<arg>-Xlint:all,-processing,-classfile</arg>
										<arg>-XDcompilePolicy=simple</arg>
										<arg>--should-stop=ifError=FLOW</arg>
										<arg>-Xplugin:ErrorProne -XepDisableAllWarnings -Xep:NullAway:OFF ${error-prone.args}</arg>
									</compilerArgs>
								</configuration>
							</execution>
						</executions>
					</plugin>
					<plugin>
						<groupId>org.apache.maven.plugins</groupId>
						<artifactId>maven-checkstyle-plugin</artifactId>
						<version>3.6.0</version>
						<dependencies>
							<dependency>
								<groupId>com.puppycrawl.tools</groupId>
								<artifactId>checkstyle</artifactId>
								<version>${checkstyle.version}</version>
							</dependency>
						</dependencies>
						<executions>
							<execution>
								<id>conventions</id>
								<phase>validate</phase>
								<goals>
									<goal>check</goal>
								</goals>
								<configuration>
									<configLocation>${maven.multiModuleProjectDirectory}/.mvn/checkstyle.xml</configLocation>
									<includeResources>false</includeResources>
									<includeTestResources>false</includeTestResources>
									<includeTestSourceDirectory>true</includeTestSourceDirectory>
								</configuration>
							</execution>
						</executions>
					</plugin>
				</plugins>
			</build>
		</profile>
		<!-- Everything, the long tests too. -->
		<profile>
			<id>gates</id>
			<properties>
				<test.tags.excluded/>
				<!-- These tests print what they measure. -->
				<maven.test.redirectTestOutputToFile>false</maven.test.redirectTestOutputToFile>
				<test.heap>6g</test.heap>
				<!-- Worlds of gigabytes are played a third faster so; a JVM that lacks an option goes without it. -->
				<test.jvm>-XX:+IgnoreUnrecognizedVMOptions -XX:+UseTransparentHugePages -XX:+UseCompactObjectHeaders</test.jvm>
			</properties>
		</profile>
		<!-- What a release needs besides the jars: their sources and their Javadoc. -->
		<profile>
			<id>release</id>
			<build>
				<plugins>
					<plugin>
						<groupId>org.apache.maven.plugins</groupId>
						<artifactId>maven-source-plugin</artifactId>
						<executions>
							<execution>
								<id>sources</id>
								<goals>
									<goal>jar-no-fork</goal>
								</goals>
							</execution>
						</executions>
					</plugin>
					<plugin>
						<groupId>org.apache.maven.plugins</groupId>
						<artifactId>maven-javadoc-plugin</artifactId>
						<executions>
							<execution>
								<id>javadoc</id>
								<goals>
									<goal>jar</goal>
								</goals>
							</execution>
						</executions>
					</plugin>
					<plugin>
						<groupId>org.apache.maven.plugins</groupId>
						<artifactId>maven-enforcer-plugin</artifactId>
						<executions>
							<execution>
								<id>repository-url</id>
								<phase>install</phase>
								<goals>
									<goal>enforce</goal>
								</goals>
								<configuration>
									<rules>
										<requireProperty>
											<property>repository.url</property>
											<regex>(?!https://example\.org/).+</regex>
											<regexMessage>Set repository.url in pom.xml to the public address of the repository before a release.</regexMessage>
										</requireProperty>
									</rules>
								</configuration>
							</execution>
						</executions>
					</plugin>
				</plugins>
			</build>
		</profile>
	</profiles>

</project>
