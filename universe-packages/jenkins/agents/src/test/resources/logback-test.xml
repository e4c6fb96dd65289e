<configuration>
    <!-- The simulation breaks everything on purpose. -->
    <root level="OFF"/>
</configuration>
