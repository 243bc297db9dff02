# SPDX-License-Identifier: GPL-2.0-or-later
# All files go into one cmapplyconf: packages may depend on each other.
- name: Check the names of the package files
  ansible.builtin.assert:
    that: tocsin_packages | map('basename') | unique | length == tocsin_packages | length
    fail_msg: Two files of tocsin_packages have the same name.
    quiet: true

- name: Compare and apply
  check_mode: false
  block:
    - name: Make a private directory
      ansible.builtin.shell: top=$(mktemp -d) && mkdir "$top/cluster" "$top/package" && echo "$top"
      register: tocsin_directory
      changed_when: false

    # A difference would show passwords.
    - name: Write the files there
      ansible.builtin.template:
        src: "{{ item.1 }}"
        dest: "{{ tocsin_directory.stdout }}/{{ item.0 }}/{{ item.1 | basename }}"
        mode: "0600"
      loop: >-
        {{ ['cluster'] | product([tocsin_cluster_file] | select) | list
           + ['package'] | product(tocsin_packages) | list }}
      diff: false
      changed_when: false

    # In check mode the nodes still lack the scripts that a real run would have copied.
    - name: Compare them with the installed configuration
      ansible.builtin.command:
        argv: "{{ ['cmapplyconf', '-t'] + tocsin_options }}"
        chdir: "{{ tocsin_directory.stdout }}"
      register: tocsin_difference
      changed_when: ansible_check_mode and tocsin_difference.rc != 0
      failed_when: >-
        tocsin_difference.rc not in (0, 3)
        and not (ansible_check_mode and tocsin_files_differ and tocsin_difference.stdout)

    - name: Show the difference
      ansible.builtin.debug:
        msg: "{{ tocsin_difference.stdout_lines + tocsin_difference.stderr_lines }}"
      when: tocsin_difference.rc != 0

    - name: Apply them
      ansible.builtin.command:
        argv: "{{ ['cmapplyconf', '-f'] + tocsin_options }}"
        chdir: "{{ tocsin_directory.stdout }}"
      when: tocsin_difference.rc == 3 and not ansible_check_mode
      changed_when: true
  always:
    - name: Remove the directory
      ansible.builtin.file:
        path: "{{ tocsin_directory.stdout }}"
        state: absent
      when: tocsin_directory.stdout | default('') | length > 0
      changed_when: false
