# Previews, staging and production. The variables are env and image.
folder:
  name: store
  path: /shop/${env}
  preview: {expires: 3d, cpus: 1, mem: 1Gi, max: 5}
packages:
  /shop/${env}/db:
    package: postgresql
    options:
      postgresql: {databases: store}
      node: {disk: 1024}
