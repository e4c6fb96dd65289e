package io.slipway.node.master;

import io.slipway.http.paths.Component;
import io.slipway.http.paths.Route;
import io.slipway.node.openapi.OpenApi;
import io.slipway.testing.Checkout;
import io.slipway.testing.GeneratedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** What is generated from the routes of the components is current. */
class ComponentsTest {
    private static final String HEAD = "| methods | path | who may | follower | what |\n|---|---|---|---|---|\n";

    @Test
    void theReferenceOfPermissionsIsCurrent() throws IOException {
        String path = "docs/reference/permissions.md";
        String page = Files.readString(Checkout.path(path));
        StringBuilder text = new StringBuilder(page.substring(0, page.indexOf("| methods |")) + HEAD);
        Set<Route> listed = new HashSet<>();
        for (Component component : Components.PATHS.components()) {
            component.routes().stream().filter(listed::add).forEach(route -> text.append(line(component, route)));
        }
        GeneratedFile.check(path, text.toString());
    }

    @Test
    void theOpenApiDescriptionIsCurrent() throws IOException {
        GeneratedFile.check(OpenApi.FILE, OpenApi.text());
    }

    private static String line(Component component, Route route) {
        String follower = switch (route.follower()) {
            case HERE -> "answers";
            case LOGIN, READ -> "answers without a leader";
            case FOUND, REDIRECT -> "redirects";
            case ASK -> "forwards";
        };
        return "| %s | `%s` | %s | %s | %s |\n"
                .formatted(
                        route.methods().isEmpty() ? "all" : String.join(", ", new TreeSet<>(route.methods())),
                        component.base() + OpenApi.path(route).replace("|", "\\|"),
                        route.need().who(),
                        follower,
                        route.what());
    }
}
