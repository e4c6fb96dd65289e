package io.slipway.access.permissions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.marathonapi.PathId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which role allows what, and where. */
class IdentityTest {
    private static PathId path(String text) {
        return PathId.parse(text);
    }

    /** {@code developer /shop, viewer /} */
    private static Identity user(String grants) {
        List<Grant> all = Arrays.stream(grants.split(","))
                .map(grant -> grant.strip().split(" "))
                .filter(parts -> !parts[0].isEmpty())
                .map(parts -> new Grant(Role.of(parts[0]).orElseThrow(), path(parts.length == 1 ? "/" : parts[1])))
                .toList();
        return new Identity("ann", Identity.Kind.USER, all);
    }

    @ParameterizedTest
    @CsvSource({
        "'',                           ''",
        "viewer,                       view",
        "viewer /shop,                 view",
        "developer /shop,              view develop",
        "operator,                     view develop operate",
        "admin,                        view develop operate administer",
        "'developer /shop, operator',  view develop operate"
    })
    void aRoleAllowsWhatTheRolesBelowItAllow(String grants, String expected) {
        Identity who = user(grants);
        List<String> allowed = new ArrayList<>();
        if (who.mayView()) {
            allowed.add("view");
        }
        if (who.mayDevelop()) {
            allowed.add("develop");
        }
        if (who.mayOperate()) {
            allowed.add("operate");
        }
        if (who.mayAdminister()) {
            allowed.add("administer");
        }

        assertThat(String.join(" ", allowed)).isEqualTo(expected);
    }

    /** c: change it; b: change something at or below it; s: use the secret; f: read the files. */
    @ParameterizedTest
    @CsvSource({
        "developer /shop/web, /shop/web,       cbsf",
        "developer /shop/web, /shop/web/a,     cbsf",
        "developer /shop/web, /shop,           b",
        "developer /shop/web, /shop/website,   ''",
        "developer /shop/web, /,               b",
        "developer /,         /,               cbsf",
        "viewer /shop,        /shop/web,       f",
        "viewer /shop,        /bank,           ''",
        "viewer /shop,        /,               ''",
        "viewer /,            /,               f",
        "operator,            /,               cbsf",
        "admin,               /bank/vault,     cbsf",
        "'',                  /,               ''",
        "'viewer /bank, developer /shop', /bank/a, f"
    })
    void aRoleCountsAtItsPathAndBelow(String grants, String at, String expected) {
        Identity who = user(grants);
        PathId path = path(at);

        assertThat((who.mayChange(path) ? "c" : "")
                        + (who.mayChangeBelow(path) ? "b" : "")
                        + (who.mayUseSecret(path) ? "s" : "")
                        + (who.mayReadFiles(path) ? "f" : ""))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "shop_web.instance-1f._app.1, /shop/web,       true",
        "shop_web.instance-1f._app.1, /shop/web/made,  true",
        "shop_web.instance-1f._app.1, /shop,           false",
        "shop_web.instance-1f._app.1, /shop/website,   false",
        "spark-driver,                /spark-driver,   false",
        "spark-driver,                /,               false"
    })
    void aTaskUsesOnlySecretsBelowItsApp(String task, String secret, boolean allowed) {
        assertThat(Identity.task(task).mayUseSecret(path(secret))).isEqualTo(allowed);
    }

    @Test
    void nodesAndTasksOnlyReadAndHaveNoAccount() {
        for (Identity who : List.of(Identity.node("agent"), Identity.task("a.instance-1"))) {
            assertThat(who.mayView()).isTrue();
            assertThat(who.mayDevelop()).isFalse();
            assertThat(who.mayReadFiles(path("/a"))).isTrue();
            assertThat(who.hasAccount()).isFalse();
        }
        assertThat(user("").hasAccount()).isTrue();
        assertThat(new Identity("ci", Identity.Kind.SERVICE, List.of()).hasAccount())
                .isTrue();
        assertThat(Identity.node("agent").mayUseSecret(path("/a"))).isFalse();
    }

    @Test
    void messagesNameThePathsOfDevelopersOnly() {
        assertThat(user("viewer /bank, developer /shop, developer /team").paths())
                .isEqualTo("/shop, /team");
    }

    @ParameterizedTest
    @ValueSource(strings = {"shop", "/shop/../bank", "/./shop"})
    void aGrantNeedsAnAbsolutePath(String path) {
        assertThatThrownBy(() -> new Grant(Role.DEVELOPER, path(path))).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void onlyOwnersDevelopersAndViewersCanBeLimitedToAPath() {
        for (Role role : Role.values()) {
            boolean limited = role == Role.OWNER || role == Role.DEVELOPER || role == Role.VIEWER;
            assertThat(role.isForWholeCluster()).isNotEqualTo(limited);
            if (!limited) {
                assertThatThrownBy(() -> new Grant(role, path("/shop"))).isInstanceOf(IllegalArgumentException.class);
            }
        }
    }

    @Test
    void grantsAreSortedByRoleAndThenByPath() {
        Grant admin = Grant.of(Role.ADMIN);
        Grant bank = new Grant(Role.DEVELOPER, path("/bank"));
        Grant shop = new Grant(Role.DEVELOPER, path("/shop"));
        Grant viewer = Grant.of(Role.VIEWER);

        assertThat(java.util.stream.Stream.of(viewer, shop, admin, bank).sorted())
                .containsExactly(admin, bank, shop, viewer);
        assertThat(List.of(admin.toString(), shop.toString())).containsExactly("admin", "developer of /shop");
    }
}
