"""Uses the libraries and settings that PySparkSystemTest submits it with, and prints what it finds."""
import os
from pathlib import Path

import helper
from pyspark import SparkFiles
from pyspark.ml.clustering import KMeans
from pyspark.ml.linalg import Vectors
from pyspark.sql import SparkSession

spark = SparkSession.builder.enableHiveSupport().getOrCreate()


def on_executor(work):
    return spark.sparkContext.parallelize([0], 1).map(lambda _: work()).collect()[0]


def files():
    return [Path(SparkFiles.get(name)).read_text() for name in ("my words.txt", "empty", "unpacked/inside")]


print("module", on_executor(lambda: helper.ANSWER))
print("files", files(), on_executor(files))
print("path", on_executor(lambda: "/own/modules" in os.environ["PYTHONPATH"]))
print("pandas", spark.range(3).mapInPandas(lambda frames: (f * 2 for f in frames), "id long").toPandas().id.sum())
print("class path", spark.range(1).selectExpr("reflect('java.lang.System', 'getProperty', 'java.class.path')").first()[0][:19])

points = spark.createDataFrame([(Vectors.dense(x),) for x in (0, 2, 100, 102)], ["features"])
print("centres", sorted(float(c[0]) for c in KMeans(k=2, seed=1).fit(points).clusterCenters()))

spark.sql("CREATE TABLE numbers STORED AS TEXTFILE AS SELECT id FROM range(5)")
print("hive", spark.table("numbers").count())
