<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>org.farkas</groupId>
  <artifactId>farkas</artifactId>
  <version>0.2.0</version>
  <packaging>pom</packaging>
  <name>Farkas</name>
  <description>Generates and proves coverage tests for C, C++ and Java.</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>

  <!-- spark is built apart, so that only campaigns download Spark. -->
  <modules>
    <module>core</module>
    <module>pipeline</module>
    <module>solver</module>
    <module>c/program</module>
    <module>c/clang</module>
    <module>c/entries</module>
    <module>c/frontend</module>
    <module>c/checker</module>
    <module>c/machine</module>
    <module>c/suite</module>
    <module>c/search</module>
    <module>c/systems</module>
    <module>c/library</module>
    <module>c/app</module>
    <module>c/project</module>
    <module>c/diff</module>
    <module>c/evidence</module>
    <module>agent</module>
    <module>bytecode</module>
    <module>jvm</module>
    <module>cli</module>
  </modules>

  <properties>
    <!-- Maven itself may run on any Java from 17 on; compiling and testing use this JDK. -->
    <jdk.version>25</jdk.version>
    <maven.compiler.release>${jdk.version}</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2025-01-01T00:00:00Z</project.build.outputTimestamp>

    <!-- For the version that Farkas prints. scripts/environment.sh sets it in a Git clone. -->
    <farkas.commit/>

    <!-- FAST, GATE or ALL; the tests' TierFilter reads it. -->
    <farkas.tier>FAST</farkas.tier>
    <farkas.tier.anyTest>false</farkas.tier.anyTest>

    <llvm.version>20.1.7-1.5.12</llvm.version>
    <bitwuzla.version>0.8.2-108-g86432ccd</bitwuzla.version>
    <z3.version>4.14.0</z3.version>
    <ortools.version>9.15.6755</ortools.version>
    <protobuf.version>4.37.1</protobuf.version>
    <choco.version>6.0.2</choco.version>
    <sat4j.version>2.3.6</sat4j.version>
    <jenetics.version>9.0.0</jenetics.version>
    <picocli.version>4.7.7</picocli.version>
    <jackson.version>2.23.0</jackson.version>
    <snakeyaml.version>2.7</snakeyaml.version>
    <jmustache.version>1.16</jmustache.version>
    <diff-utils.version>4.18</diff-utils.version>
    <mcp.version>2.2.0</mcp.version>
    <reactor.version>3.9.0</reactor.version>
    <jspecify.version>1.0.1</jspecify.version>
    <maven-api.version>3.10.3</maven-api.version>
    <maven-plugin-tools.version>3.16.0</maven-plugin-tools.version>

    <asm.version>9.11.1</asm.version>
    <jacoco.version>0.8.16</jacoco.version>
    <junit.version>6.1.3</junit.version>
    <archunit.version>1.5.0</archunit.version>
    <assertj.version>3.27.7</assertj.version>
    <slf4j.version>2.0.20</slf4j.version>
    <selenium.version>4.53.0</selenium.version>
    <json-schema-validator.version>2.0.8</json-schema-validator.version>
    <java-sarif.version>2.0</java-sarif.version>

    <google-java-format.version>1.37.0</google-java-format.version>
    <error-prone.version>2.53.0</error-prone.version>
    <nullaway.version>0.14.4</nullaway.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-toolchains-plugin</artifactId>
          <version>3.3.0</version>
        </plugin>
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
          <version>3.16.0</version>
          <configuration>
            <parameters>true</parameters>
            <showWarnings>true</showWarnings>
            <compilerArgs>
              <arg>-Xlint:all,-classfile,-path,-processing,-restricted,-serial,-this-escape</arg>
              <arg>-Werror</arg>
              <!-- Linking a concatenation at run time costs more than it saves in a short run. -->
              <arg>-XDstringConcat=inline</arg>
              <!-- For a javac that Maven starts: it ends before optimised code pays. -->
              <arg>-J-XX:TieredStopAtLevel=1</arg>
              <arg>-J-XX:+UseSerialGC</arg>
            </compilerArgs>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.6.1</version>
          <configuration>
            <!-- crash recovery of libclang would take SIGSEGV away from the JVM -->
            <environmentVariables>
              <LIBCLANG_DISABLE_CRASH_RECOVERY>1</LIBCLANG_DISABLE_CRASH_RECOVERY>
            </environmentVariables>
            <!-- most tests are over before optimised code pays (see scripts/environment.sh) -->
            <argLine>-XX:TieredStopAtLevel=1 -XX:+UseSerialGC --enable-native-access=ALL-UNNAMED -Dorg.bytedeco.javacpp.nopointergc=true</argLine>
            <!-- test classes share nothing: two at a time take half as long on two processors -->
            <forkCount>2</forkCount>
            <systemPropertyVariables>
              <farkas.tier>${farkas.tier}</farkas.tier>
              <farkas.tier.anyTest>${farkas.tier.anyTest}</farkas.tier.anyTest>
            </systemPropertyVariables>
            <!-- -Dtest names a class of one module; ./test fails if no test has run -->
            <failIfNoSpecifiedTests>false</failIfNoSpecifiedTests>
            <trimStackTrace>false</trimStackTrace>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.1</version>
          <configuration>
            <archive>
              <!-- Stored entries are quicker to build and to load, above all the native libraries. -->
              <compress>false</compress>
              <addMavenDescriptor>false</addMavenDescriptor>
              <manifest>
                <addDefaultImplementationEntries>true</addDefaultImplementationEntries>
              </manifest>
            </archive>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.11.0</version>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-toolchains-plugin</artifactId>
        <executions>
          <execution>
            <id>find-jdk</id>
            <goals>
              <goal>select-jdk-toolchain</goal>
            </goals>
            <configuration>
              <version>[${jdk.version},)</version>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <inherited>false</inherited>
        <executions>
          <execution>
            <!-- called by ./test as dependency:copy@formatter -->
            <id>formatter</id>
            <phase>none</phase>
            <goals>
              <goal>copy</goal>
            </goals>
            <configuration>
              <outputDirectory>${project.build.directory}/formatter</outputDirectory>
              <artifactItems>
                <artifactItem>
                  <groupId>com.google.googlejavaformat</groupId>
                  <artifactId>google-java-format</artifactId>
                  <version>${google-java-format.version}</version>
                  <classifier>all-deps</classifier>
                  <destFileName>google-java-format-${google-java-format.version}.jar</destFileName>
                </artifactItem>
              </artifactItems>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Off by default, so that the launcher's build downloads nothing for it. -->
      <id>maven-plugin</id>
      <modules>
        <module>maven-plugin</module>
      </modules>
    </profile>
    <profile>
      <!-- Off by default, because users of Farkas do not need it. -->
      <id>benchmarks</id>
      <modules>
        <module>benchmarks</module>
      </modules>
    </profile>
    <profile>
      <!-- Off in the launcher's build, which then downloads nothing that only tests need. -->
      <id>tests</id>
      <activation>
        <property>
          <name>!maven.test.skip</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>org.junit.jupiter</groupId>
          <artifactId>junit-jupiter</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.junit.platform</groupId>
          <artifactId>junit-platform-launcher</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.assertj</groupId>
          <artifactId>assertj-core</artifactId>
          <version>${assertj.version}</version>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
    <profile>
      <!-- A test that -Dtest names runs whatever its tier. -->
      <id>named-tests</id>
      <activation>
        <property>
          <name>test</name>
        </property>
      </activation>
      <properties>
        <farkas.tier.anyTest>true</farkas.tier.anyTest>
      </properties>
    </profile>
  </profiles>
</project>
