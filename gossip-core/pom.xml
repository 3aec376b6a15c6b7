<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
		xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
	<modelVersion>4.0.0</modelVersion>

	<parent>
		<groupId>io.gossip</groupId>
		<artifactId>gossip-parent</artifactId>
		<version>0.1.0-SNAPSHOT</version>
	</parent>
	<artifactId>gossip-core</artifactId>
	<name>Gossip Core</name>
	<description>Membership by gossip in plain Java: protocol, runtime and simulator.</description>

	<properties>
		<module.name>io.gossip.core</module.name>
	</properties>

	<dependencies>
		<dependency>
			<groupId>org.jspecify</groupId>
			<artifactId>jspecify</artifactId>
		</dependency>
		<dependency>
			<groupId>io.netty</groupId>
			<artifactId>netty-transport</artifactId>
		</dependency>
		<dependency>
			<groupId>org.slf4j</groupId>
			<artifactId>slf4j-api</artifactId>
		</dependency>
		<dependency>
			<groupId>io.micrometer</groupId>
			<artifactId>micrometer-core</artifactId>
			<optional>true</optional>
		</dependency>

		<!-- Only nodes with certificates need it. -->
		<dependency>
			<groupId>io.netty</groupId>
			<artifactId>netty-handler</artifactId>
			<optional>true</optional>
		</dependency>

		<!-- Only the simulator's command line needs it. -->
		<dependency>
			<groupId>info.picocli</groupId>
			<artifactId>picocli</artifactId>
			<optional>true</optional>
		</dependency>

		<!-- Only annotations, so that members and views are readable as JSON. -->
		<dependency>
			<groupId>com.fasterxml.jackson.core</groupId>
			<artifactId>jackson-annotations</artifactId>
			<optional>true</optional>
		</dependency>
		<dependency>
			<groupId>io.projectreactor.tools</groupId>
			<artifactId>blockhound</artifactId>
			<version>${blockhound.version}</version>
			<optional>true</optional>
		</dependency>
		<dependency>
			<groupId>org.junit.jupiter</groupId>
			<artifactId>junit-jupiter</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>org.assertj</groupId>
			<artifactId>assertj-core</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>com.tngtech.archunit</groupId>
			<artifactId>archunit</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>org.slf4j</groupId>
			<artifactId>slf4j-simple</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>org.openjdk.jmh</groupId>
			<artifactId>jmh-core</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>io.netty</groupId>
			<artifactId>netty-pkitesting</artifactId>
			<scope>test</scope>
		</dependency>
	</dependencies>

	<build>
		<pluginManagement>
			<plugins>
				<!-- Tells the script `simulate` where picocli is. -->
				<plugin>
					<groupId>org.apache.maven.plugins</groupId>
					<artifactId>maven-dependency-plugin</artifactId>
					<version>3.11.0</version>
					<executions>
						<execution>
							<id>simulate</id>
							<configuration>
								<includeArtifactIds>picocli</includeArtifactIds>
								<outputFile>${project.build.directory}/simulate.classpath</outputFile>
							</configuration>
						</execution>
					</executions>
				</plugin>
				<!-- By default, only the main jar is compared with the latest release. -->
				<plugin>
					<groupId>com.github.siom79.japicmp</groupId>
					<artifactId>japicmp-maven-plugin</artifactId>
					<executions>
						<execution>
							<id>test-kit</id>
							<goals>
								<goal>cmp</goal>
							</goals>
							<configuration>
								<oldVersion>
									<dependency>
										<groupId>${project.groupId}</groupId>
										<artifactId>${project.artifactId}</artifactId>
										<version>RELEASE</version>
										<classifier>simulator</classifier>
									</dependency>
								</oldVersion>
								<newVersion>
									<file>
										<path>${project.build.directory}/${project.build.finalName}-simulator.jar</path>
									</file>
								</newVersion>
							</configuration>
						</execution>
					</executions>
				</plugin>
			</plugins>
		</pluginManagement>
		<plugins>
			<!-- The simulator has a jar of its own, so that it stays out of production. -->
			<plugin>
				<groupId>org.apache.maven.plugins</groupId>
				<artifactId>maven-jar-plugin</artifactId>
				<executions>
					<execution>
						<id>default-jar</id>
						<configuration>
							<excludes>
								<exclude>io/gossip/simulator/**</exclude>
							</excludes>
						</configuration>
					</execution>
					<execution>
						<id>simulator</id>
						<goals>
							<goal>jar</goal>
						</goals>
						<configuration>
							<classifier>simulator</classifier>
							<includes>
								<include>io/gossip/simulator/**</include>
								<include>META-INF/LICENSE</include>
							</includes>
							<archive>
								<manifestEntries>
									<Automatic-Module-Name>io.gossip.simulator</Automatic-Module-Name>
								</manifestEntries>
							</archive>
						</configuration>
					</execution>
				</executions>
			</plugin>
		</plugins>
	</build>

	<profiles>
		<!-- The JIT compiler would take more CPU time than the short simulations of the everyday tests,
			so it inlines less. Naming any other profile of this file switches that off. -->
		<profile>
			<id>short-tests</id>
			<activation>
				<activeByDefault>true</activeByDefault>
			</activation>
			<properties>
				<test.jvm>-XX:+IgnoreUnrecognizedVMOptions -XX:FreqInlineSize=35 -XX:InlineSmallCode=500 -XX:MaxInlineLevel=4 -Xms512m</test.jvm>
			</properties>
			<build>
				<plugins>
					<!-- The tests with sockets compute so little that the optimizing compiler never pays off. -->
					<plugin>
						<groupId>org.apache.maven.plugins</groupId>
						<artifactId>maven-failsafe-plugin</artifactId>
						<configuration>
							<argLine>@{test.agent} ${test.arguments} -XX:TieredStopAtLevel=1</argLine>
						</configuration>
					</plugin>
				</plugins>
			</build>
		</profile>
		<!-- A simulation of 10,000 nodes needs most of this heap, so only one runs at a time. -->
		<profile>
			<id>scale</id>
			<properties>
				<test.heap>19g</test.heap>
				<test.forks>1</test.forks>
			</properties>
		</profile>
		<!-- The network tests mostly wait, so several run at once. -->
		<profile>
			<id>system</id>
			<properties>
				<test.jvm>-Djunit.jupiter.execution.parallel.enabled=true</test.jvm>
			</properties>
		</profile>
		<!-- Only here does JMH generate the code that runs its benchmarks. No compiler check applies to
			that code, so the build goes to a folder of its own. -->
		<profile>
			<id>benchmark</id>
			<build>
				<directory>${project.basedir}/target/benchmark</directory>
				<plugins>
					<plugin>
						<groupId>org.apache.maven.plugins</groupId>
						<artifactId>maven-compiler-plugin</artifactId>
						<executions>
							<execution>
								<id>default-testCompile</id>
								<configuration>
									<compilerArgs combine.self="override">
										<arg>-Xlint:none</arg>
									</compilerArgs>
									<annotationProcessorPaths combine.self="override">
										<path>
											<groupId>org.openjdk.jmh</groupId>
											<artifactId>jmh-generator-annprocess</artifactId>
											<version>${jmh.version}</version>
										</path>
									</annotationProcessorPaths>
								</configuration>
							</execution>
						</executions>
					</plugin>
				</plugins>
			</build>
		</profile>
		<!-- Draws the pictures of simulated clusters in the documents. -->
		<profile>
			<id>docs</id>
			<properties>
				<simulate>-cp %classpath io.gossip.simulator.cli.Simulate</simulate>
				<images>${project.basedir}/docs/images</images>
			</properties>
			<build>
				<plugins>
					<plugin>
						<groupId>org.codehaus.mojo</groupId>
						<artifactId>exec-maven-plugin</artifactId>
						<executions>
							<execution>
								<id>crash</id>
								<phase>process-classes</phase>
								<goals>
									<goal>exec</goal>
								</goals>
								<configuration>
									<executable>${java.home}/bin/java</executable>
									<commandlineArgs>${simulate} crash --nodes 300 --zones 3 --zone-latency 40ms --loss 0.01 --seed 4 --picture "${images}/crash.svg"</commandlineArgs>
								</configuration>
							</execution>
							<execution>
								<id>mission</id>
								<phase>process-classes</phase>
								<goals>
									<goal>exec</goal>
								</goals>
								<configuration>
									<executable>${java.home}/bin/java</executable>
									<commandlineArgs>${simulate} mission --nodes 45 --seed 5 --picture "${images}/mission.svg"</commandlineArgs>
								</configuration>
							</execution>
							<execution>
								<id>figures</id>
								<phase>process-test-classes</phase>
								<goals>
									<goal>exec</goal>
								</goals>
								<configuration>
									<executable>${java.home}/bin/java</executable>
									<classpathScope>test</classpathScope>
									<commandlineArgs>-cp %classpath io.gossip.simulator.KeyFigures "${project.basedir}/docs"</commandlineArgs>
								</configuration>
							</execution>
						</executions>
					</plugin>
				</plugins>
			</build>
		</profile>
		<!-- The fuzz targets of this module. Jazzer is on the class path only here. -->
		<profile>
			<id>fuzz</id>
			<dependencies>
				<dependency>
					<groupId>com.code-intelligence</groupId>
					<artifactId>jazzer</artifactId>
					<version>${jazzer.version}</version>
					<scope>test</scope>
				</dependency>
			</dependencies>
			<build>
				<plugins>
					<plugin>
						<groupId>org.codehaus.mojo</groupId>
						<artifactId>exec-maven-plugin</artifactId>
						<executions>
							<execution>
								<id>decoder</id>
								<phase>integration-test</phase>
								<goals>
									<goal>exec</goal>
								</goals>
							</execution>
							<execution>
								<id>engine</id>
								<phase>integration-test</phase>
								<goals>
									<goal>exec</goal>
								</goals>
							</execution>
							<execution>
								<id>formats</id>
								<phase>integration-test</phase>
								<goals>
									<goal>exec</goal>
								</goals>
							</execution>
							<execution>
								<id>node</id>
								<phase>integration-test</phase>
								<goals>
									<goal>exec</goal>
								</goals>
							</execution>
						</executions>
					</plugin>
				</plugins>
			</build>
		</profile>
	</profiles>

</project>
