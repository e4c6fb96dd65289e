package io.slipway.systemtests;

import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.ShopExample;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code examples/shop} on a plain {@code slipway up} without root. */
@Needs({Need.NAMESPACES, Need.NETWORK_TOOLS, Need.DOCKER, Need.IMAGES, Need.SHOP_IMAGES, Need.CURL})
@LongTest(guards = {"deploy", "definitions", "shop", "compose"})
@SystemTest
class ShopExampleSystemTest {
    @Test
    void aChangeOfTheSchemaLosesNoRequest(@TempDir Path folder) throws IOException {
        try (Laptop laptop = new Laptop(folder, Laptop.NOBODY)) {
            ShopExample.provideImages(laptop.engine);
            laptop.up();
            new ShopExample(laptop.engine.folder().resolve("shop"), "127.0.0.1", laptop::shell).follow("/shop");
        }
    }
}
