package io.slipway.testrunner;

import io.slipway.testing.LongTest;
import io.slipway.testing.Part;
import io.slipway.testing.SystemTest;
import io.slipway.testrunner.TestClass.Trait;
import java.io.File;
import java.io.IOException;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.platform.commons.annotation.Testable;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;

/**
 * A module that Maven has built with the profile {@code tests}.
 *
 * @param name its folder, relative to the root
 */
record BuiltModule(Path root, String name) {
    private static final String SIMULATION = "platform/test/simulation";

    Path folder() {
        return root.resolve(name);
    }

    /** Returns the class path of its tests. */
    List<String> classPath() throws IOException {
        Path target = folder().resolve("target");
        List<String> entries = new ArrayList<>();
        entries.add(target.resolve("test-classes").toString());
        entries.add(target.resolve("classes").toString());
        entries.addAll(List.of(
                Files.readString(target.resolve("test.classpath")).strip().split(File.pathSeparator)));
        return entries;
    }

    /** Returns the classes whose names end with {@code Test}. The sources decide: stale class files do not count. */
    List<TestClass> testClasses() throws IOException {
        Path sources = folder().resolve("src/test/java");
        if (!Files.isDirectory(sources)) {
            return List.of();
        }
        List<URL> urls = new ArrayList<>();
        for (String entry : classPath()) {
            urls.add(Path.of(entry).toUri().toURL());
        }
        try (URLClassLoader loader = new URLClassLoader(urls.toArray(URL[]::new), BuiltModule.class.getClassLoader());
                Stream<Path> files = Files.walk(sources)) {
            return files.map(file -> sources.relativize(file).toString())
                    .filter(file -> file.endsWith("Test.java"))
                    .sorted()
                    .map(file -> load(loader, file))
                    .filter(type -> !Modifier.isAbstract(type.getModifiers()))
                    .map(this::describe)
                    .toList();
        }
    }

    private Class<?> load(ClassLoader loader, String file) {
        try {
            return loader.loadClass(file.replace(".java", "").replace('/', '.'));
        } catch (ClassNotFoundException e) {
            throw new IllegalArgumentException(name + ": " + file + " is not compiled; run without --no-build", e);
        }
    }

    private TestClass describe(Class<?> type) {
        SystemTest system = type.getAnnotation(SystemTest.class);
        int longSeconds = longTests(type).mapToInt(LongTest::seconds).sum();
        Set<Trait> traits = EnumSet.noneOf(Trait.class);
        if (type.isAnnotationPresent(LongTest.class)) {
            traits.add(Trait.ONLY_LONG);
        }
        if (system == null) {
            return name.equals(SIMULATION)
                    ? new TestClass(name, type.getName(), Part.SIMULATION, name, 20, longSeconds, List.of(), traits)
                    : new TestClass(name, type.getName(), Part.UNIT, name, 1, longSeconds, List.of(), traits);
        }
        if (system.journey()) {
            traits.add(Trait.JOURNEY);
        }
        if (system.defaultPorts()) {
            traits.add(Trait.DEFAULT_PORTS);
        }
        String group = system.shares().isEmpty() ? type.getSimpleName() : system.shares();
        return new TestClass(
                name,
                type.getName(),
                system.part(),
                group,
                system.seconds(),
                longSeconds,
                methods(type, Testable.class),
                traits,
                methods(type, LongTest.class),
                longTests(type).flatMap(test -> Stream.of(test.guards())).collect(Collectors.toSet()));
    }

    private static List<String> methods(Class<?> type, Class<? extends Annotation> marked) {
        if (type.isAnnotationPresent(TestMethodOrder.class)) {
            return List.of();
        }
        return AnnotationSupport.findAnnotatedMethods(type, marked, HierarchyTraversalMode.TOP_DOWN).stream()
                .map(Method::getName)
                .distinct()
                .sorted()
                .toList();
    }

    private static Stream<LongTest> longTests(Class<?> type) {
        return Stream.<AnnotatedElement>concat(Stream.of(type), Stream.of(type.getDeclaredMethods()))
                .filter(element -> element.isAnnotationPresent(LongTest.class))
                .map(element -> element.getAnnotation(LongTest.class));
    }
}
