<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
		xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
	<modelVersion>4.0.0</modelVersion>

	<!-- The same parent as in a project from start.spring.io. -->
	<parent>
		<groupId>org.springframework.boot</groupId>
		<artifactId>spring-boot-starter-parent</artifactId>
		<version>@boot@</version>
		<relativePath/>
	</parent>
	<groupId>org.example</groupId>
	<artifactId>orders</artifactId>
	<version>1</version>

	<properties>
		<java.version>25</java.version>
		<spring-cloud.version>@cloud@</spring-cloud.version>
	</properties>

	<!-- docs: spring-cloud-dependencies -->

	<dependencies>
		<!-- docs: gossip-spring-boot-starter -->
		<!-- docs: spring-boot-starter-webmvc -->
		<!-- docs: spring-cloud-starter-loadbalancer -->
		<!-- docs: spring-boot-starter-restclient -->
		<!-- docs: spring-boot-starter-cache -->
		<!-- docs: spring-retry -->
		<!-- docs: <classifier>simulator -->
		<dependency>
			<groupId>org.springframework.boot</groupId>
			<artifactId>spring-boot-starter-security-oauth2-resource-server</artifactId>
		</dependency>
		<dependency>
			<groupId>org.springframework.boot</groupId>
			<artifactId>spring-boot-starter-jdbc</artifactId>
		</dependency>
		<dependency>
			<groupId>org.springframework.boot</groupId>
			<artifactId>spring-boot-starter-validation</artifactId>
		</dependency>
		<dependency>
			<groupId>org.springframework.cloud</groupId>
			<artifactId>spring-cloud-starter-openfeign</artifactId>
		</dependency>
		<dependency>
			<groupId>com.h2database</groupId>
			<artifactId>h2</artifactId>
		</dependency>
		<dependency>
			<groupId>org.springframework.boot</groupId>
			<artifactId>spring-boot-starter-webmvc-test</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>io.micrometer</groupId>
			<artifactId>micrometer-registry-prometheus</artifactId>
		</dependency>
	</dependencies>

	<build>
		<plugins>
			<!-- Only the worker gets a key from the environment. Spring would give it to all other examples, too. -->
			<plugin>
				<groupId>org.apache.maven.plugins</groupId>
				<artifactId>maven-surefire-plugin</artifactId>
				<executions>
					<execution>
						<id>default-test</id>
						<configuration>
							<excludes>
								<exclude>**/WorkerTests.java</exclude>
								<exclude>tasks/*</exclude>
								<exclude>**/*$*</exclude>
							</excludes>
						</configuration>
					</execution>
					<execution>
						<id>worker</id>
						<goals>
							<goal>test</goal>
						</goals>
						<configuration>
							<test>WorkerTests</test>
							<environmentVariables>
								<GOSSIP_SECURITY_KEY>QSBrZXkgZm9yIHRoaXMgdGVzdCBvbmx5OiA3UXojJTk=</GOSSIP_SECURITY_KEY>
							</environmentVariables>
						</configuration>
					</execution>
					<!-- The simulated application reads deployed.yml as its application.yml. -->
					<execution>
						<id>simulated</id>
						<goals>
							<goal>test</goal>
						</goals>
						<configuration>
							<test>TaskReleaseTests</test>
							<argLine>-XX:TieredStopAtLevel=1 -Dspring.config.name=deployed</argLine>
						</configuration>
					</execution>
				</executions>
			</plugin>
		</plugins>
	</build>

</project>
