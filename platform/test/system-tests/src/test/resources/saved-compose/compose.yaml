name: shop
x-small: &small {image: test-web, mem_limit: 64m, stop_grace_period: 0s}
services:
  db:
    <<: *small
    ports: ["8081:80"]
    volumes: ["data:/www"]
  writer:
    <<: *small
    ports: ["8082:80"]
    volumes: ["uploads:/www"]
  reader:
    <<: *small
    ports: ["8083:80"]
    volumes: ["uploads:/www:ro"]
volumes: {data: , uploads: }
