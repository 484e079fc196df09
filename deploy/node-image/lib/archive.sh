# Layers, images and archives in the format of "docker save", which Docker, Podman and containerd read.
# A layer is a folder with layer.tar and digest. An image is a folder with config.json and the list of its layers.

# layer NAME INPUTS COMMAND...: prints a layer of the files that COMMAND puts into its working directory.
layer() {
  local name=$1 inputs=$2
  shift 2
  cached "layer-$name" "$inputs $scripts_digest" pack_layer "$@"
}

pack_layer() {
  mkdir files
  (cd files && "$@")
  # Equal files give an equal layer, so that an engine does not load it twice.
  tar -c -C files --sort=name --owner=0 --group=0 --numeric-owner --mtime=@1 . | tee layer.tar | sha256 >digest
  rm -rf files
}

# Copies a folder of the recipe into the working directory. Scripts are executable, whatever unpacked them.
copy_recipe_files() {
  cp -R --no-preserve=mode "$recipe/$1/." .
  if [ -d "$recipe/$1/usr/local/bin" ]; then chmod 755 usr/local/bin/*; fi
}

# copy_libraries ROOT FILE...: copies the shared libraries that the files need from an unpacked Debian.
copy_libraries() {
  local libraries=$1/usr/lib/x86_64-linux-gnu file
  shift
  mkdir -p usr/lib/x86_64-linux-gnu
  for file; do
    "$libraries/ld-linux-x86-64.so.2" --inhibit-cache --library-path "$libraries" --list "$file"
  done | sed -n 's/.* => \(.*\) (0x.*/\1/p' | sort -u | xargs -r -d '\n' cp -L -t usr/lib/x86_64-linux-gnu
}

# add_image NAME SETTINGS LAYER...: adds an image to the archive in the working directory.
# SETTINGS are members of the image's "config" in JSON.
add_image() {
  local name=$1 settings=$2 layer digest digests= files= id
  shift 2
  for layer; do
    digest=$(<"$layer/digest")
    ln -sf "$layer/layer.tar" "$digest.tar"
    digests+=${digests:+,}\"sha256:$digest\"
    files+=${files:+,}\"$digest.tar\"
  done
  [[ $settings == *'"Env"'* ]] || settings+=",\"Env\":[\"PATH=$image_path\"]"
  printf '{"architecture":"amd64","os":"linux","created":"1970-01-01T00:00:01Z","config":{%s},"rootfs":{"type":"layers","diff_ids":[%s]}}' \
    "$settings" "$digests" >config
  id=$(sha256 <config)
  mv config "$id.json"
  printf '%s %s\n' "$name" "$id" >>names
  printf '{"Config":"%s.json","RepoTags":["%s"],"Layers":[%s]}\n' "$id" "$name" "$files" >>entries
}

image_path=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin

# Writes the archive in the working directory to standard output.
write_archive() {
  printf '[%s]\n' "$(paste -s -d , entries)" >manifest.json
  tar -c --dereference --hard-dereference --owner=0 --group=0 --numeric-owner --mtime=@1 --mode=644 -- *.json *.tar
}
