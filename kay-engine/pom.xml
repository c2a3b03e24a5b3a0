<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>io.kay</groupId>
        <artifactId>kay-parent</artifactId>
        <version>0.1.0-SNAPSHOT</version>
    </parent>

    <artifactId>kay-engine</artifactId>
    <name>kay-engine</name>
    <description>Off-heap actors, messages and workers; no Spring.</description>

    <properties>
        <java.module.name>io.kay.engine</java.module.name>
        <!-- Tests start processes with their own class path. ModulesIT of the starter tries the module. -->
        <surefire.useModulePath>false</surefire.useModulePath>
        <failsafe.useModulePath>false</failsafe.useModulePath>
        <!-- Hides TestNG from Surefire and Failsafe, so that it has no say in their choice of a provider. -->
        <testNGArtifactName>none:none</testNGArtifactName>
        <!-- Javadoc shows all that a module exports. Only the packages for users need every tag. -->
        <additionalJOption>-Xdoclint/package:${javadoc.checked.packages}</additionalJOption>
        <jcstress.skip>true</jcstress.skip>
        <!--
            A few seconds per test. Thorough: -Djcstress.mode=default -Djcstress.time=1000 -Djcstress.split=true
            (split: every combination of compilers for the actors of a test).
        -->
        <jcstress.mode>quick</jcstress.mode>
        <jcstress.time>100</jcstress.time>
        <jcstress.split>false</jcstress.split>
    </properties>

    <dependencies>
        <dependency>
            <groupId>org.jctools</groupId>
            <artifactId>jctools-core-jdk11</artifactId>
        </dependency>
        <dependency>
            <groupId>org.jspecify</groupId>
            <artifactId>jspecify</artifactId>
        </dependency>
        <dependency>
            <groupId>org.slf4j</groupId>
            <artifactId>slf4j-api</artifactId>
        </dependency>

        <!-- Only for io.kay.reactive. -->
        <dependency>
            <groupId>io.projectreactor</groupId>
            <artifactId>reactor-core</artifactId>
            <optional>true</optional>
        </dependency>

        <dependency>
            <groupId>io.kay</groupId>
            <artifactId>kay-processor</artifactId>
            <type>pom</type>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.reactivestreams</groupId>
            <artifactId>reactive-streams-tck</artifactId>
            <scope>test</scope>
            <exclusions>
                <exclusion>
                    <groupId>*</groupId>
                    <artifactId>*</artifactId>
                </exclusion>
            </exclusions>
        </dependency>
        <!-- Only for the assertions of that TCK, whose methods JUnit runs. -->
        <dependency>
            <groupId>org.testng</groupId>
            <artifactId>testng</artifactId>
            <scope>test</scope>
            <exclusions>
                <exclusion>
                    <groupId>*</groupId>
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
                    <compilerArgs combine.children="append">
                        <!-- Exported packages also have classes and methods that only kay uses. -->
                        <arg>-Xlint:-exports,-missing-explicit-ctor</arg>
                    </compilerArgs>
                </configuration>
                <executions>
                    <execution>
                        <!-- Generates the built-in actor types. No source names their generated classes. -->
                        <id>default-compile</id>
                        <configuration>
                            <annotationProcessorPaths combine.children="append">
                                <path>
                                    <groupId>io.kay</groupId>
                                    <artifactId>kay-processor</artifactId>
                                </path>
                            </annotationProcessorPaths>
                        </configuration>
                    </execution>
                    <execution>
                        <id>default-testCompile</id>
                        <configuration>
                            <useModulePath>false</useModulePath>
                            <annotationProcessorPaths>
                                <path>
                                    <groupId>io.kay</groupId>
                                    <artifactId>kay-processor</artifactId>
                                </path>
                                <path>
                                    <groupId>org.openjdk.jcstress</groupId>
                                    <artifactId>jcstress-core</artifactId>
                                </path>
                            </annotationProcessorPaths>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <groupId>org.codehaus.mojo</groupId>
                <artifactId>build-helper-maven-plugin</artifactId>
                <executions>
                    <execution>
                        <!-- The core is in src/main/java. docs/design.md describes the floors above it. -->
                        <id>floors</id>
                        <goals>
                            <goal>add-source</goal>
                        </goals>
                        <configuration>
                            <sources>
                                <source>src/transactions/java</source>
                                <source>src/links/java</source>
                                <source>src/storage/java</source>
                                <source>src/queries/java</source>
                                <source>src/assembly/java</source>
                            </sources>
                        </configuration>
                    </execution>
                    <execution>
                        <!-- The engine's tests use the test kit. A dependency would be a circle: kay-test needs the engine. -->
                        <id>test-kit</id>
                        <phase>generate-test-sources</phase>
                        <goals>
                            <goal>add-test-source</goal>
                        </goals>
                        <configuration>
                            <sources>
                                <source>../modules/kay-test/src/main/java</source>
                                <source>../tools/kay-fixtures/src/links/java</source>
                            </sources>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <groupId>org.codehaus.mojo</groupId>
                <artifactId>exec-maven-plugin</artifactId>
                <executions>
                    <execution>
                        <?m2e ignore?>
                        <!--
                            Fails if the core names a class of another floor. The compiler plugin cannot check that, as it
                            always sees target/classes. javac compiles only the files that have changed.
                        -->
                        <id>compile-the-core-alone</id>
                        <phase>compile</phase>
                        <goals>
                            <goal>exec</goal>
                        </goals>
                        <configuration>
                            <skip>${maven.main.skip}</skip>
                            <executable>${java.home}/bin/java</executable>
                            <classpathScope>compile</classpathScope>
                            <arguments>
                                <argument>-XX:TieredStopAtLevel=1</argument>
                                <argument>-XX:+UseSerialGC</argument>
                                <argument>com.sun.tools.javac.Main</argument>
                                <argument>--module=io.kay.core</argument>
                                <argument>--module-source-path=io.kay.core=src/core-alone${path.separator}src/main/java</argument>
                                <argument>--module-path</argument>
                                <modulepath/>
                                <argument>-proc:none</argument>
                                <argument>-d</argument>
                                <argument>target/core-alone</argument>
                            </arguments>
                        </configuration>
                    </execution>
                    <execution>
                        <id>jcstress</id>
                        <phase>integration-test</phase>
                        <goals>
                            <goal>exec</goal>
                        </goals>
                        <configuration>
                            <skip>${jcstress.skip}</skip>
                            <executable>${java.home}/bin/java</executable>
                            <classpathScope>test</classpathScope>
                            <workingDirectory>${project.build.directory}/jcstress</workingDirectory>
                            <arguments>
                                <argument>--enable-native-access=ALL-UNNAMED</argument>
                                <argument>-cp</argument>
                                <classpath/>
                                <argument>org.openjdk.jcstress.Main</argument>
                                <argument>-m</argument>
                                <argument>${jcstress.mode}</argument>
                                <argument>-time</argument>
                                <argument>${jcstress.time}</argument>
                                <argument>-sc</argument>
                                <argument>${jcstress.split}</argument>
                                <argument>-f</argument>
                                <argument>1</argument>
                                <argument>-fsm</argument>
                                <argument>1</argument>
                                <argument>-r</argument>
                                <argument>${project.build.directory}/jcstress/report</argument>
                            </arguments>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>

    <profiles>
        <profile>
            <!-- Without tests, their libraries are not even downloaded. -->
            <id>tests</id>
            <activation>
                <property>
                    <name>maven.test.skip</name>
                    <value>!true</value>
                </property>
            </activation>
            <dependencies>
                <dependency>
                    <groupId>io.kay</groupId>
                    <artifactId>kay-fixtures</artifactId>
                    <scope>test</scope>
                </dependency>
                <dependency>
                    <groupId>com.tngtech.archunit</groupId>
                    <artifactId>archunit-junit5</artifactId>
                    <scope>test</scope>
                </dependency>
                <dependency>
                    <groupId>io.projectreactor</groupId>
                    <artifactId>reactor-test</artifactId>
                    <scope>test</scope>
                </dependency>
                <dependency>
                    <groupId>org.assertj</groupId>
                    <artifactId>assertj-core</artifactId>
                    <scope>test</scope>
                </dependency>
                <dependency>
                    <groupId>org.openjdk.jcstress</groupId>
                    <artifactId>jcstress-core</artifactId>
                    <scope>test</scope>
                </dependency>
                <dependency>
                    <groupId>org.slf4j</groupId>
                    <artifactId>slf4j-simple</artifactId>
                    <scope>test</scope>
                </dependency>
            </dependencies>
        </profile>
        <profile>
            <id>second-tier</id>
            <activation>
                <property>
                    <name>env.CI</name>
                    <value>true</value>
                </property>
            </activation>
            <properties>
                <!-- The JIT's second tier reorders reads and writes, which tests of concurrency need. It also speeds up long runs. -->
                <argLine/>
            </properties>
        </profile>
    </profiles>
</project>
