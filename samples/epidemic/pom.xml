<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>org.springframework.boot</groupId>
        <artifactId>spring-boot-starter-parent</artifactId>
        <version>4.2.1</version>
        <relativePath/>
    </parent>

    <groupId>com.example</groupId>
    <artifactId>epidemic</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <name>epidemic</name>
    <description>An epidemic on kay, on one machine or on three.</description>

    <properties>
        <java.version>25</java.version>
        <!-- An application, not a library for others. -->
        <maven.deploy.skip>true</maven.deploy.skip>
        <maven.install.skip>true</maven.install.skip>
        <!-- Only for the tests, which end before the JIT's second tier has paid for itself. -->
        <argLine>-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m -XX:+UseSerialGC</argLine>
        <!-- Slow tests run only if -Dtest names them, or with -DexcludedGroups=none. -->
        <excludedGroups>slow</excludedGroups>
    </properties>

    <dependencyManagement>
        <dependencies>
            <dependency>
                <groupId>io.kay</groupId>
                <artifactId>kay-bom</artifactId>
                <version>0.1.0-SNAPSHOT</version>
                <type>pom</type>
                <scope>import</scope>
            </dependency>
        </dependencies>
    </dependencyManagement>

    <dependencies>
        <dependency>
            <groupId>io.kay</groupId>
            <artifactId>kay-spring-boot-starter</artifactId>
        </dependency>
        <dependency>
            <groupId>io.kay</groupId>
            <artifactId>kay-simulations</artifactId>
        </dependency>
        <!-- Only for the profile cluster. -->
        <dependency>
            <groupId>io.kay</groupId>
            <artifactId>kay-cluster</artifactId>
        </dependency>
        <!-- These two are only for the inspector. -->
        <dependency>
            <groupId>io.kay</groupId>
            <artifactId>kay-spring-boot-inspector</artifactId>
        </dependency>
        <dependency>
            <groupId>org.springframework.boot</groupId>
            <artifactId>spring-boot-starter-webmvc</artifactId>
        </dependency>

        <dependency>
            <groupId>org.springframework.boot</groupId>
            <artifactId>spring-boot-starter-test</artifactId>
            <scope>test</scope>
            <exclusions>
                <!-- Nothing is mocked, and its agent makes the JVM print warnings. -->
                <exclusion>
                    <groupId>org.mockito</groupId>
                    <artifactId>*</artifactId>
                </exclusion>
            </exclusions>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-compiler-plugin</artifactId>
                <configuration>
                    <annotationProcessorPaths>
                        <path>
                            <groupId>io.kay</groupId>
                            <artifactId>kay-processor</artifactId>
                        </path>
                    </annotationProcessorPaths>
                </configuration>
            </plugin>
            <plugin>
                <groupId>org.springframework.boot</groupId>
                <artifactId>spring-boot-maven-plugin</artifactId>
            </plugin>
        </plugins>
    </build>

    <profiles>
        <profile>
            <id>named-tests</id>
            <activation>
                <property>
                    <name>test</name>
                </property>
            </activation>
            <properties>
                <excludedGroups/>
            </properties>
        </profile>
    </profiles>
</project>
