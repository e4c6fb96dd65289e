package io.slipway.cli.service;

import io.slipway.cli.connection.Context;

/** A command about the topics of a Kafka service. */
abstract class TopicCall extends PartCall {
    TopicCall(Context context) {
        super(context);
    }

    @Override
    final String notFound() {
        return notKafka("topics");
    }
}
