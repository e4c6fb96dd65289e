package io.slipway.pipeline.batch;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.spark.sql.connector.catalog.Table;
import org.apache.spark.sql.connector.catalog.TableProvider;
import org.apache.spark.sql.connector.expressions.Transform;
import org.apache.spark.sql.sources.DataSourceRegister;
import org.apache.spark.sql.types.StructType;
import org.apache.spark.sql.util.CaseInsensitiveStringMap;

/** The format {@code timeseries}: a metric as a table. Spark finds it by {@code META-INF/services}. */
public class TimeseriesSource implements TableProvider, DataSourceRegister {
    /** Spark makes one source for each table, and asks it for the schema and then for the table. */
    private final Map<TableOptions, MetricTable> tables = new ConcurrentHashMap<>();

    @Override
    public String shortName() {
        return "timeseries";
    }

    @Override
    public StructType inferSchema(CaseInsensitiveStringMap options) {
        return MetricColumn.schema(table(options).all());
    }

    @Override
    public Table getTable(StructType schema, Transform[] partitioning, Map<String, String> options) {
        return table(new CaseInsensitiveStringMap(options));
    }

    private MetricTable table(CaseInsensitiveStringMap given) {
        return tables.computeIfAbsent(TableOptions.of(given), options -> MetricTable.of(access(options), options));
    }

    StoreAccess access(TableOptions options) {
        return new CassandraAccess(options.address(System.getenv()));
    }
}
