# Previews, staging and production. The variables are env and image.
folder:
  name: store
  path: /shop/${env}
  preview:
    expires: 3d
    cpus: 1
    mem: 1Gi
    max: 5
    login: {fromSecret: "shop/${env}/login"} # only previews ask for it, with any user name
secrets:
  shop/${env}/login: {generate: true}
packages:
  /shop/${env}/db:
    package: postgresql
    options:
      postgresql: {databases: store}
      node: {disk: 1024}
