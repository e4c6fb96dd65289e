id: /shop/${env}/web
image: ${image}
instances: 2
cpus: 0.1
mem: 128Mi
port: 8000
health: /health
hosts: ${env}.shop.example.com
dependencies: ["/shop/${env}/db"]
env:
  PASSWORD: {fromSecret: "shop/${env}/db/users/store"}
release: {autoRollback: true}
