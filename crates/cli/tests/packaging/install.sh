#!/bin/sh
# Installs and purges the package $1 in a copy of this machine, which lies in $2 as long as this runs; this machine
# stays as it is. Says after each step which files that are named after the package are there, and whose they are;
# and after ">" what some commands say.
set -eu
room=$2
copy=$room/copy
mount -t tmpfs tmpfs "$room"
mkdir "$room/changes" "$room/work" "$copy"
mount -t overlay overlay -o "lowerdir=/,upperdir=$room/changes,workdir=$room/work" "$copy"
mount -t proc proc "$copy/proc"
mount --rbind /dev "$copy/dev"
mount -t tmpfs tmpfs "$copy/run"
cp "$1" "$copy/package.deb"

within() {
  chroot "$copy" env DEBIAN_FRONTEND=noninteractive PATH=/usr/sbin:/usr/bin:/sbin:/bin "$@" >&2
}

files() {
  echo "$1:"
  # What is deleted there and stays here is a device in the folder of changes.
  find "$room/changes" -path '*plenary*' ! -type c -printf '%U /%P\n'
}

says() { # a step, and a command that need not succeed
  step=$1
  shift
  within "$@" >"$room/said" 2>&1 || true
  sed "s/^/> $step: /" "$room/said"
}

processor() { # what it has beside x86-64-v4
  echo "flags : cx16 lahf_lm pni popcnt sse4_1 sse4_2 ssse3 abm avx avx2 bmi1 bmi2 f16c fma movbe xsave" \
    "avx512f avx512bw avx512cd avx512dq avx512vl $1" >"$room/cpuinfo"
}

chosen() {
  echo "$1:"
  echo "0 $(chroot "$copy" readlink -f /usr/bin/plenary)"
}

processor avx512vbmi
mount --bind "$room/cpuinfo" "$copy/proc/cpuinfo"
within dpkg --no-triggers --install package.deb
files installed
chosen "without IFMA"
within dpkg --no-triggers --purge plenary
files purged
processor avx512ifma
within dpkg --no-triggers --install package.deb
chosen "with IFMA"
within plenary init --name operator-a --org operator-a --address 192.0.2.1:26701
files "in use"
within mkdir /var/lib/plenary/data
says refetch plenary node refetch
within mkdir /var/lib/plenary/data
within sh -c 'echo precious >/etc/precious && ln -s /etc/precious /var/lib/plenary/lock.link'
within chown --recursive plenary: /var/lib/plenary
within mv /var/lib/plenary/lock.link /var/lib/plenary/lock
says link plenary node refetch
says "behind the link" cat /etc/precious
within rm /var/lib/plenary/lock
within mkdir /srv/shelf
within ln -s /srv/shelf /var/lib/plenary/documents
within ln -s /etc/precious /srv/shelf/ab
within chown --no-dereference plenary /srv/shelf/ab
says "further link" plenary node refetch
within rm /srv/shelf/ab
says "own link" plenary node refetch
within rm /var/lib/plenary/documents
within mkdir -p /etc/credstore
within mv /var/lib/plenary/keys/validator /etc/credstore/plenary.validator
says credential plenary doctor
within chmod 644 /etc/credstore/plenary.validator
says "open credential" plenary config check
within chmod 600 /etc/credstore/plenary.validator
says "another home" plenary init --home /tmp/other --name other --org other
within mv /var/lib/plenary/keys /var/lib/plenary/keys.before
within mv /etc/plenary/node.toml /tmp/node.toml
within touch /etc/plenary/node.toml
says "new node" plenary init --name operator-b --org operator-b
within mv /tmp/node.toml /etc/plenary/node.toml
within mv /var/lib/plenary/keys.before /var/lib/plenary/keys
within mv /etc/credstore/plenary.validator /var/lib/plenary/keys/validator
processor avx512vbmi
within /usr/lib/plenary/choose-build
chosen moved
within dpkg --no-triggers --remove plenary
files removed
within dpkg --no-triggers --purge plenary
files "purged after use"
