package io.slipway.runtime.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class S3RegionTest {
    @ParameterizedTest
    @CsvSource(textBlock = """
            https://s3.eu-west-1.amazonaws.com, '', eu-west-1
            https://S3.EU-WEST-1.amazonaws.com:443/, us-east-1, eu-west-1
            https://s3-ap-southeast-2.amazonaws.com, '', ap-southeast-2
            https://s3-fips.dualstack.us-gov-west-1.amazonaws.com, '', us-gov-west-1
            https://bucket.vpce-1a2b.s3.eu-central-1.vpce.amazonaws.com, '', eu-central-1
            https://s3.cn-north-1.amazonaws.com.cn, '', cn-north-1
            https://s3.eu-west-1.amazonaws.com, eu-west-2, eu-west-2
            https://s3.amazonaws.com, '', us-east-1
            https://s3-external-1.amazonaws.com, '', us-east-1
            https://s3.eu-west-1.amazonaws.com.example.org, '', us-east-1
            '', '', us-east-1
            """)
    void comesFromAnEndpointOfAmazonUnlessOneIsGiven(String endpoint, String given, String expected) {
        assertThat(S3Region.of(endpoint, given)).isEqualTo(expected);
    }
}
