package io.slipway.systemtests;

import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.SystemTest;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.TestClassOrder;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The web UI in Chromium, on a cluster with logins. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestClassOrder(ClassOrderer.OrderAnnotation.class)
@Needs(Need.CHROMIUM)
@SystemTest(defaultPorts = true)
@LongTest(guards = {"ui", "overview"})
class UiSystemTest {
    private Slipway slipway;
    private UiBrowser ui;

    @BeforeAll
    void start(@TempDir Path folder) {
        slipway = Slipway.up(
                folder.resolve("home"), "--auth", "--agents", "3", "--resources", "cpus:4;mem:8192;disk:20000");
        String adminPassword = AuthSystemTest.passwordIn(slipway);
        slipway.logIn("admin", adminPassword);
        ui = new UiBrowser(slipway.url());
        ui.logIn("/", "admin", adminPassword);
    }

    @AfterAll
    void stop() {
        try {
            ui.close();
        } finally {
            slipway.close();
        }
    }

    Slipway slipway() {
        return slipway;
    }

    UiBrowser ui() {
        return ui;
    }

    @Nested
    @Order(1)
    class Journeys extends UiJourneys {
        Journeys() {
            super(UiSystemTest.this);
        }
    }

    @Nested
    @Order(2)
    class PagesAndLimits extends UiPagesAndLimits {
        PagesAndLimits() {
            super(UiSystemTest.this);
        }
    }

    @Nested
    @Order(3)
    class Folders extends UiFolders {
        Folders() {
            super(UiSystemTest.this);
        }
    }

    @Nested
    @Order(4)
    class ShortForm extends UiShortForm {
        ShortForm() {
            super(UiSystemTest.this);
        }
    }

    @Nested
    @Order(5)
    class Overwriting extends UiOverwriting {
        Overwriting() {
            super(UiSystemTest.this);
        }
    }

    @Nested
    @Order(6)
    class Roles extends UiRoles {
        Roles() {
            super(UiSystemTest.this);
        }
    }
}
