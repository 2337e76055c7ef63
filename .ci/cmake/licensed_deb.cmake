# `.ci/dist --licenses` has cpack run this script before it packs. It substitutes the files of .ci/releasing/licenses.py.
file(COPY_FILE ${KP_LICENSED}/kubeproof ${CPACK_TEMPORARY_DIRECTORY}/usr/bin/kubeproof)
file(COPY_FILE ${KP_LICENSED}/copyright ${CPACK_TEMPORARY_DIRECTORY}/usr/share/doc/kubeproof/copyright)
