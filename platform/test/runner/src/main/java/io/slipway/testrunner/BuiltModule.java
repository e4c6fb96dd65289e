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
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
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

    /**
     * What a module's sources hold.
     *
     * @param classes those whose names end with {@code Test}
     * @param inNoTier a failure for each test that none of these runs
     */
    record Tests(List<TestClass> classes, List<Result> inNoTier) {}

    /** Reads the tests. The sources decide: stale class files do not count. */
    Tests tests(Times times) throws IOException {
        Path sources = folder().resolve("src/test/java");
        if (!Files.isDirectory(sources)) {
            return new Tests(List.of(), List.of());
        }
        List<URL> urls = new ArrayList<>();
        for (String entry : classPath()) {
            urls.add(Path.of(entry).toUri().toURL());
        }
        try (URLClassLoader loader = new URLClassLoader(urls.toArray(URL[]::new), BuiltModule.class.getClassLoader());
                Stream<Path> files = Files.walk(sources)) {
            List<Class<?>> types = new ArrayList<>();
            for (Path file : files.sorted().toList()) {
                String path = sources.relativize(file).toString();
                if (path.endsWith("Test.java")
                        || (path.endsWith(".java") && Files.readString(file).contains("org.junit.jupiter"))) {
                    types.add(load(loader, path));
                }
            }
            return tests(types, times);
        }
    }

    Tests tests(List<Class<?>> types, Times times) {
        List<TestClass> classes = new ArrayList<>();
        Set<Method> unreached = new LinkedHashSet<>();
        types.forEach(type -> unreached.addAll(TestMethods.declaredIn(type)));
        List<Result> inNoTier = new ArrayList<>();
        for (Class<?> type : types) {
            if (type.getName().endsWith("Test") && !Modifier.isAbstract(type.getModifiers())) {
                List<TestMethods.Found> found = TestMethods.of(type);
                found.forEach(test -> unreached.remove(test.method()));
                if (found.isEmpty()) {
                    inNoTier.add(Result.failed(type.getSimpleName(), "is in no tier: it has no test method"));
                } else {
                    classes.add(describe(type, found, times));
                }
            }
        }
        unreached.forEach(method -> inNoTier.add(Result.failed(
                method.getDeclaringClass().getName() + "#" + method.getName(),
                "is in no tier, so nothing runs it. End the name of its class with Test, or mark an inner class"
                        + " with @Nested.")));
        return new Tests(classes, inNoTier);
    }

    private Class<?> load(ClassLoader loader, String file) {
        try {
            return loader.loadClass(file.replace(".java", "").replace('/', '.'));
        } catch (ClassNotFoundException e) {
            throw new IllegalArgumentException(name + ": " + file + " is not compiled; run without --no-build", e);
        }
    }

    private TestClass describe(Class<?> type, List<TestMethods.Found> found, Times times) {
        SystemTest system = type.getAnnotation(SystemTest.class);
        Map<Tier, Integer> seconds = new EnumMap<>(Tier.class);
        found.forEach(test -> seconds.put(test.tier(), times.of(type.getName(), test.tier(), system != null)));
        Set<String> guards = Stream.<AnnotatedElement>concat(
                        Stream.of(type), found.stream().map(TestMethods.Found::method))
                .filter(element -> element.isAnnotationPresent(LongTest.class))
                .flatMap(element ->
                        Stream.of(element.getAnnotation(LongTest.class).guards()))
                .collect(Collectors.toSet());
        if (system == null) {
            Part part = name.equals(SIMULATION) ? Part.SIMULATION : Part.UNIT;
            return new TestClass(name, type.getName(), part, name, seconds, List.of(), Set.of(), List.of(), guards);
        }
        Set<Trait> traits = EnumSet.noneOf(Trait.class);
        if (system.journey()) {
            traits.add(Trait.JOURNEY);
        }
        if (system.defaultPorts()) {
            traits.add(Trait.DEFAULT_PORTS);
        }
        if (system.failover()) {
            traits.add(Trait.FAILOVER);
        }
        if (system.alone()) {
            traits.add(Trait.ALONE);
        }
        return new TestClass(
                name,
                type.getName(),
                system.part(),
                system.shares().isEmpty() ? type.getSimpleName() : system.shares(),
                seconds,
                methods(type, Testable.class),
                traits,
                methods(type, LongTest.class),
                guards);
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
}
