# Downloads from Debian and conda-forge. Each public function prints a folder of the cache.

find_debian_mirror() {
  local found=${mirror:-}
  if [ -z "$found" ]; then
    # shellcheck disable=SC2016 # apt expands this.
    found=$(apt-get indextargets --format '$(REPO_URI)' 'Label: Debian' 'Identifier: Packages' | sed -n 1p)
  fi
  [ -n "$found" ] || fail "apt knows no mirror of Debian. On Debian, run apt-get update. Elsewhere, give --mirror URL."
  printf '%s\n' "$found"
}

# Debian with the node's packages, as a layer and unpacked in root/.
debian() {
  cached debian "$debian_release $(digest_of_recipe debian-packages)" install_node_debian
}

install_node_debian() {
  install_debian "$(paste -s -d , "$recipe/debian-packages")"
  mkdir root
  tar -xf layer.tar -C root --no-same-owner --no-same-permissions ./usr/bin ./usr/sbin ./usr/lib/x86_64-linux-gnu
}

# install_debian PACKAGES [OPTION...]: writes a layer into the working directory. Options go to mmdebstrap.
install_debian() {
  require mmdebstrap "Install the package mmdebstrap."
  local url
  url=$(find_debian_mirror)
  apt-config dump | sed -n '/^Acquire::https\?::Proxy/p' >apt.conf
  # shellcheck disable=SC2016 # The hook's shell expands this.
  logged "Installing Debian $debian_release" mmdebstrap --variant=essential --aptopt="$PWD/apt.conf" \
    --include="$1" "${@:2}" --dpkgopt=force-unsafe-io \
    --dpkgopt='path-exclude=/usr/share/'{doc,i18n,info,locale,man}'/*' --dpkgopt='path-include=/usr/share/doc/*/copyright' \
    --customize-hook='cd "$1" && rm -f etc/hostname etc/resolv.conf etc/apt/sources.list etc/apt/apt.conf.d/99mmdebstrap' \
    "$debian_release" layer.tar "$url"
  sha256 <layer.tar >digest
}

# etcd and etcdctl, in usr/bin.
etcd_programs() {
  cached etcd "$etcd_debian_release" download_etcd
}

download_etcd() {
  require apt-get "The images can be made on Debian and its relatives."
  local url package
  url=$(find_debian_mirror)
  mkdir -p apt/lists/partial
  printf 'deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] %s %s main\n' "$url" "$etcd_debian_release" >apt/sources.list
  # A state of its own: the machine's apt does not learn of the other release.
  local apt=(apt-get -o "Dir::Etc::SourceList=$PWD/apt/sources.list" -o Dir::Etc::SourceParts=- -o "Dir::State::Lists=$PWD/apt/lists"
    -o "Dir::Cache=$PWD/apt" -o Dir::State::Status=/dev/null -o Acquire::Languages=none
    -o Acquire::IndexTargets::deb::DEP-11::DefaultEnabled=false)
  logged "Reading the packages of Debian $etcd_debian_release" "${apt[@]}" update --error-on=any
  logged "Downloading etcd" "${apt[@]}" download etcd-server etcd-client
  for package in ./*.deb; do dpkg-deb --extract "$package" .; done
  rm -rf apt ./*.deb
}

# conda_package NAME VERSION: the package without its dependencies. Its programs are in bin.
conda_package() {
  cached "$1-$2" "" download_conda_package "$1" "$2"
}

download_conda_package() {
  require micromamba "Install it: it downloads Kubernetes from conda-forge."
  logged "Downloading $1 $2" micromamba create --yes --no-deps --prefix "$PWD/prefix" -c conda-forge "$1==$2"
  mv prefix/bin bin
  rm -rf prefix
}
