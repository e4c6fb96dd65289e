services:
  cache:
    image: redis:${TAG}
    volumes: ["./redis.conf:/redis.conf"]
