package io.slipway.scheduler.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.http.Headers;
import io.slipway.http.HttpError;
import io.slipway.http.HttpRequest;
import io.slipway.http.PathParameters;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.ChangeReview;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.VersionInfo;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class ExpectedVersionTest {
    private static final PathId ID = PathId.absolute("/shop/cart");
    private static final String VERSION = "2026-01-02T03:04:05.000Z";
    private static final Instant AT = Instant.parse(VERSION);
    private static final Group EMPTY = Group.empty(PathId.ROOT, AT);
    private static final Group TREE =
            EMPTY.withApp(AppDefinition.of(ID).cmd("true").build().withVersion(AT, VersionInfo.at(AT)), AT);

    private static ChangeReview review(HttpRequest request) {
        return ExpectedVersion.options(new Call(request, PathParameters.NONE), ID)
                .review();
    }

    private static HttpRequest request(String ifMatch) {
        return HttpRequest.of("PUT", "/v2/apps/shop/cart", Headers.of("If-Match", ifMatch), new byte[0]);
    }

    @Test
    void thePresentVersionIsAccepted() {
        for (String field : List.of(VERSION, "\"" + VERSION + "\"", "\"other\", \"" + VERSION + "\"", "*")) {
            assertThatCode(() -> review(request(field)).check(TREE, TREE))
                    .as(field)
                    .doesNotThrowAnyException();
        }
        assertThat(review(HttpRequest.json("PUT", "/v2/apps/shop/cart", "{}"))).isSameAs(ChangeReview.NONE);
    }

    @Test
    void anotherVersionAndADeletedAppAreRefused() {
        assertThatThrownBy(() -> review(request("\"2026-01-01T00:00:00.000Z\"")).check(TREE, TREE))
                .isInstanceOfSatisfying(
                        HttpError.class, error -> assertThat(error.status()).isEqualTo(412))
                .hasMessageContaining("its version is " + VERSION);
        assertThatThrownBy(() -> review(request("*")).check(EMPTY, TREE)).hasMessageContaining("has been deleted");
    }

    @Test
    void permissionsAreStillChecked() {
        ChangeReview forbidden = (before, after) -> {
            throw new ApiError(403, "not yours");
        };

        assertThatThrownBy(() -> review(request(VERSION).with(ChangeReview.class, forbidden))
                        .check(TREE, TREE))
                .hasMessage("not yours");
    }
}
