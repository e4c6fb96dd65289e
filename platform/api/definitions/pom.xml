<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>io.slipway</groupId>
        <artifactId>slipway</artifactId>
        <version>${revision}</version>
        <relativePath>../../../pom.xml</relativePath>
    </parent>
    <artifactId>slipway-definitions</artifactId>
    <description>Reads, translates and compares definitions</description>

    <dependencies>
        <dependency>
            <groupId>io.slipway</groupId>
            <artifactId>slipway-client</artifactId>
        </dependency>
        <dependency>
            <groupId>io.slipway</groupId>
            <artifactId>slipway-marathon-api</artifactId>
        </dependency>
        <dependency>
            <groupId>io.slipway</groupId>
            <artifactId>slipway-yaml</artifactId>
        </dependency>
        <dependency>
            <groupId>io.slipway</groupId>
            <artifactId>slipway-runtime</artifactId>
        </dependency>
        <dependency>
            <groupId>org.jspecify</groupId>
            <artifactId>jspecify</artifactId>
        </dependency>
        <dependency>
            <groupId>io.github.java-diff-utils</groupId>
            <artifactId>java-diff-utils</artifactId>
            <version>4.18</version>
        </dependency>
        <dependency>
            <groupId>io.slipway</groupId>
            <artifactId>slipway-testing</artifactId>
            <scope>test</scope>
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
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-compiler-plugin</artifactId>
                <configuration>
                    <compilerArgs combine.children="append">
                        <!-- A command lives shorter than it takes to link string concatenation at run time. -->
                        <arg>-XDstringConcat=inline</arg>
                    </compilerArgs>
                </configuration>
            </plugin>
        </plugins>
    </build>
</project>
