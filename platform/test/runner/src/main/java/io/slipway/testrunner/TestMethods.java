package io.slipway.testrunner;

import io.slipway.testing.SystemTest;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.platform.commons.annotation.Testable;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

/** Finds the tests that JUnit runs for a class, with inherited and nested ones, and their tiers. */
final class TestMethods {
    private TestMethods() {}

    record Found(Method method, Tier tier) {}

    static List<Found> of(Class<?> type) {
        return below(type, tierOf(type));
    }

    /** Returns the tier of those tests of a top-level class that have no mark of their own. */
    static Tier tierOf(Class<?> type) {
        SystemTest system = type.getAnnotation(SystemTest.class);
        return (system == null || system.journey() ? Tier.QUICK : Tier.CI).with(tags(type));
    }

    private static List<Found> below(Class<?> type, Tier tier) {
        List<Found> found = new ArrayList<>();
        AnnotationSupport.findAnnotatedMethods(type, Testable.class, HierarchyTraversalMode.TOP_DOWN)
                .forEach(method -> found.add(new Found(method, tier.with(tags(method)))));
        ReflectionSupport.findNestedClasses(type, inner -> AnnotationSupport.isAnnotated(inner, Nested.class))
                .forEach(inner -> found.addAll(below(inner, tier.with(tags(inner)))));
        return found;
    }

    /** Returns the test methods in the source of a class, whether or not anything runs them. */
    static List<Method> declaredIn(Class<?> type) {
        List<Method> declared = new ArrayList<>(List.of(type.getDeclaredMethods()));
        declared.removeIf(method -> method.isSynthetic() || !AnnotationSupport.isAnnotated(method, Testable.class));
        for (Class<?> inner : type.getDeclaredClasses()) {
            if (!inner.isAnnotationPresent(SampleTests.class)) {
                declared.addAll(declaredIn(inner));
            }
        }
        return declared;
    }

    private static List<String> tags(AnnotatedElement element) {
        return AnnotationSupport.findRepeatableAnnotations(element, Tag.class).stream()
                .map(Tag::value)
                .toList();
    }
}
