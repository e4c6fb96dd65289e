package io.slipway.testrunner;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Checkout;
import io.slipway.testing.LongTest;
import io.slipway.testing.SlowTest;
import io.slipway.testing.SystemTest;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

class BuiltModuleTest {
    private static BuiltModule.Tests tests(Class<?>... types) {
        return new BuiltModule(Checkout.root(), "m").tests(List.of(types), new Times(Map.of()));
    }

    @Test
    void annotationsDecideTheTiers() {
        BuiltModule.Tests tests = tests(UnitTest.class, ProgramTest.class, Inherited.class);

        assertThat(tests.classes().get(0).tiers()).containsExactlyInAnyOrder(Tier.QUICK, Tier.CI);
        assertThat(tests.classes().get(1).tiers()).containsExactlyInAnyOrder(Tier.CI, Tier.LONG);
        assertThat(tests.inNoTier()).isEmpty();
    }

    @Test
    void aTestThatNothingRunsIsAFailure() {
        assertThat(tests(Inherited.class, ForgottenTests.class, EmptyTest.class, StaticInnerTest.class)
                        .inNoTier())
                .allMatch(result -> result.outcome() == Result.Outcome.FAILED)
                .map(result -> result.test().replaceFirst(".*\\$", ""))
                .containsExactlyInAnyOrder("Inherited#inherited", "ForgottenTests#a", "EmptyTest", "Inner#b");
    }

    @SampleTests
    abstract static class Inherited {
        @Test
        void inherited() {}
    }

    @SampleTests
    static class UnitTest {
        @Test
        void quick() {}

        @Nested
        @SlowTest
        class Slow extends Inherited {}
    }

    @SampleTests
    @SystemTest
    static class ProgramTest extends Inherited {
        @Test
        @LongTest(guards = "runner")
        void atNight() {}
    }

    @SampleTests
    static class ForgottenTests {
        @Test
        void a() {}
    }

    static class EmptyTest {}

    @SampleTests
    static class StaticInnerTest {
        @Test
        void a() {}

        static class Inner {
            @Test
            void b() {}
        }
    }
}
