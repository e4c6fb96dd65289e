package io.slipway.node.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.paths.Component;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.PathTable;
import io.slipway.http.paths.ServedPath;
import io.slipway.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The reference of permissions contains the paths of all components, with the permissions that the code checks. */
class ComponentsTest {
    private static final String HEAD = "| methods | path | who may | what |\n|---|---|---|---|\n";
    private static final List<String> METHODS = List.of("GET", "HEAD", "POST", "PUT", "PATCH", "DELETE");

    @Test
    void referenceContainsAllPaths() throws IOException {
        assertThat(documented())
                .containsExactlyInAnyOrderElementsOf(Components.PATHS.rows().stream()
                        .map(ComponentsTest::line)
                        .toList());
    }

    /** The first matching row counts, and the reference has its own order, for readers. */
    @Test
    void orderOfTheReferenceGivesTheSamePermissions() throws IOException {
        Component read = Component.of("read");
        for (String line : documented()) {
            String[] cells = line.split(" ?\\| ?");
            String methods = cells[1].equals("all") ? "" : cells[1].replace(",", "");
            read = read.serves(methods, cells[2].replace("`", ""), need(cells[3]), cells[4]);
        }
        PathTable reference = new PathTable(List.of(read));

        for (ServedPath row : Components.PATHS.rows()) {
            for (String path :
                    List.of(row.path().replace("/**", "/x/y"), row.path().replace("/**", ""))) {
                for (String method : METHODS) {
                    HttpRequest request = HttpRequest.of(method, path.replace("*", "x"), Headers.NONE, new byte[0]);
                    assertThat(reference.need(request).who())
                            .as("%s %s", method, request.path())
                            .isEqualTo(Components.PATHS.need(request).who());
                }
            }
        }
    }

    private static Need need(String who) {
        return Arrays.stream(Need.values())
                .filter(need -> need.who().equals(who))
                .findFirst()
                .orElseThrow();
    }

    private static String line(ServedPath row) {
        String methods = row.methods().isEmpty()
                ? "all"
                : row.methods().stream().sorted().collect(Collectors.joining(", "));
        return "| " + methods + " | `" + row.path() + "` | " + row.need().who() + " | " + row.what() + " |";
    }

    private static List<String> documented() throws IOException {
        String page = Files.readString(Checkout.path("docs/reference/permissions.md"));
        return page.substring(page.indexOf(HEAD) + HEAD.length())
                .lines()
                .takeWhile(line -> line.startsWith("|"))
                .toList();
    }
}
