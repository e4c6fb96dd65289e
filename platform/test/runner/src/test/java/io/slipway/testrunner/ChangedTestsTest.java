package io.slipway.testrunner;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Checkout;
import io.slipway.testrunner.ChangedTests.Concerned;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** On this checkout itself: whoever renames a module sees here what the selection does with it. */
class ChangedTestsTest {
    private static final Path ROOT = Checkout.root();

    private static Concerned after(String... files) {
        return ChangedTests.select(ROOT, List.of(files));
    }

    @Test
    void aChangeOfAModuleConcernsAllThatDependOnIt() {
        Concerned selection = after("platform/control/allocator/src/main/java/io/slipway/allocator/Shares.java");
        assertThat(selection.modules())
                .contains(
                        "platform/control/allocator",
                        "platform/control/master",
                        "platform/node",
                        "platform/test/simulation")
                .doesNotContain("platform/agent", "platform/gateway", "installer/program");
        assertThat(selection.parts()).containsExactlyInAnyOrder("system", "services", "jenkins", "installer");
    }

    @Test
    void aChangeOfTestsConcernsTheirModuleAndTheRules() {
        Concerned selection = after("platform/control/scheduler/src/test/java/io/slipway/scheduler/PaceTest.java");
        assertThat(selection.modules()).containsExactlyInAnyOrder("platform/control/scheduler", "platform/test/rules");
        assertThat(selection.parts()).isEmpty();
    }

    @Test
    void aPackageNeedsItsOwnPrograms() {
        assertThat(after("universe-packages/jenkins/agents/src/main/java/A.java")
                        .parts())
                .containsExactly("jenkins");
        assertThat(after("pipelines/timeseries/src/test/java/io/slipway/pipeline/timeseries/system/EndToEndTest.java")
                        .parts())
                .containsExactly("services");
    }

    @Test
    void aPageNeedsTheTestsThatFollowIt() {
        assertThat(after("docs/cluster/air-gap.md").parts()).isEmpty();
        assertThat(after("docs/cluster/install.md").tests()).contains("io.slipway.installerchecks.InstallGuideTest");
        assertThat(after("README.md").tests()).contains("io.slipway.systemtests.DocumentedCommandsSystemTest");
        assertThat(after("docs/ci/deploy.md").tests()).contains("io.slipway.systemtests.DeploySystemTest");
        assertThat(after("docs/develop/packages.md").tests()).contains("io.slipway.systemtests.PackageGuideSystemTest");
        assertThat(after("universe-packages/packages/K/kafka/3/config.json").tests())
                .contains("io.slipway.packages.repository.OwnPackagesTest");
    }

    @Test
    void whatNoRuleKnowsNeedsEverything() {
        Concerned selection = after("pom.xml");
        assertThat(selection.modules()).contains("platform/base/runtime", "installer/program");
        assertThat(selection.parts()).hasSize(4);
    }

    @Test
    void nothingChangedNeedsNothing() {
        assertThat(after().modules()).isEmpty();
        assertThat(after().tests()).isEmpty();
    }
}
