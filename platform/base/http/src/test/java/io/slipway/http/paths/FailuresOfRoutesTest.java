package io.slipway.http.paths;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.http.HttpError;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.RetryResponses;
import io.slipway.http.Router;
import io.slipway.runtime.codes.CodedFailure;
import io.slipway.runtime.codes.ErrorCode;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class FailuresOfRoutesTest {
    private static final Routes<RuntimeException> ROUTES = Routes.of(
            Route.of("now", "GET", "/now", Need.VIEW, "Throws.").by((failure, request, path) -> {
                throw failure;
            }),
            Route.of("later", "GET", "/later", Need.VIEW, "Fails.")
                    .by((failure, request, path) -> CompletableFuture.<HttpResponse>failedFuture(failure)
                            .thenApply(same -> same)));

    private static final class Deposed extends RuntimeException implements CodedFailure {
        private static final long serialVersionUID = 1;

        @Override
        public ErrorCode code() {
            return ErrorCode.NOT_LEADING;
        }
    }

    private static HttpResponse.Full get(Router router, String path) {
        return (HttpResponse.Full)
                router.handle(HttpRequest.get(path)).toCompletableFuture().join();
    }

    @Test
    void anErrorIsAnsweredWithItsCodeWheneverItIsThrown() {
        for (String path : List.of("/now", "/later")) {
            HttpResponse.Full answer = get(ROUTES.router(new HttpError(409, "no")), path);

            assertThat(answer.status()).isEqualTo(409);
            assertThat(answer.text()).isEqualTo("{\"message\":\"no\",\"code\":\"conflict\"}");
            assertThat(HttpError.is(answer, ErrorCode.CONFLICT)).isTrue();
            assertThat(HttpError.is(answer, ErrorCode.LOCKED)).isFalse();
        }
    }

    @Test
    void aLostLeadershipSendsTheRequestToTheNextLeaderUnlessTheRouterSaysOtherwise() {
        HttpResponse.Full usual = get(ROUTES.router(new Deposed()), "/later");
        HttpResponse.Full own = get(ROUTES.router(new Deposed()).onFailure(Deposed.class, HttpError.as(503)), "/later");

        assertThat(usual.headers().first(RetryResponses.NOT_LEADING)).isPresent();
        assertThat(usual.headers().first("Retry-After")).contains("1");
        assertThat(own.headers().first(RetryResponses.NOT_LEADING)).isEmpty();
    }

    @Test
    void otherExceptionsAreNotShownToTheCaller() {
        RuntimeException bug = new IllegalStateException("private");

        assertThatThrownBy(() -> get(ROUTES.router(bug), "/now")).hasCause(bug);
    }
}
